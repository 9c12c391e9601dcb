package dev.tepui.storage.background.sink;

import java.util.concurrent.CompletionStage;

/** Sends requests: a port, so that tests own the network. Safe from any thread; never blocks. */
public interface Poster {
    /**
     * A response. It has no body: a receiver can echo items there, and failures are reported in the Table's status.
     *
     * @param retryAfter the header of that name; null when there is none
     */
    record Response(int status, String retryAfter) {}

    /** Sends a request; completes exceptionally when it is not answered in time, though it may have arrived. */
    CompletionStage<Response> post(Post post);
}
