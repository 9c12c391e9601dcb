package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.model.item.Bytes;
import java.util.concurrent.CompletionStage;

/** Sends HTTP requests. It is a port so that tests can control the network. Thread-safe and non-blocking. */
public interface Poster {
    /**
     * A response. A receiver can echo items in the body, so it must never be reported or logged.
     *
     * @param retryAfter the header of that name; null when there is none
     * @param functionError the header X-Amz-Function-Error; null when there is none
     * @param body at most the first {@link Post#responseBytesMax} bytes
     */
    record Response(int status, String retryAfter, String functionError, Bytes body) {}

    /** Sends a request. Completes exceptionally on a timeout, although the request may have arrived. */
    CompletionStage<Response> post(Post post);
}
