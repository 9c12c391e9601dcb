package dev.tepui.storage.wire.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.RequestOptions;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP request with a timeout and a limit on the size of its response. After a failure, the request is not sent any
 * more and does not occupy a connection. Thread-safe and non-blocking.
 */
public final class BoundedRequest {
    private static final Logger LOG = LoggerFactory.getLogger(BoundedRequest.class);

    /**
     * A response, whose body ends at the limit if {@code isTruncated}.
     *
     * @param session the TLS session, which a closed connection no longer has; null without TLS
     */
    public record Response(HttpClientResponse head, SSLSession session, Buffer body, boolean isTruncated) {}

    private final HttpClient client;
    private final RequestOptions options;
    private final Buffer bodyOrNull;
    private final int responseMaxBytes;
    private HttpClientRequest connected;
    private boolean isAborted;

    public BoundedRequest(HttpClient client, RequestOptions options, Buffer bodyOrNull, int responseMaxBytes) {
        this.client = client;
        this.options = options;
        this.bodyOrNull = bodyOrNull;
        this.responseMaxBytes = responseMaxBytes;
    }

    /** Sends the request once. */
    public Future<Response> send(long timeoutMillis) {
        return within(timeoutMillis, attempt());
    }

    /** Retries once if the server closes a connection just as it is reused. */
    public Future<Response> sendIdempotent(long timeoutMillis) {
        return within(
                timeoutMillis,
                attempt()
                        .recover(failure ->
                                failure instanceof HttpClosedException ? attempt() : Future.failedFuture(failure)));
    }

    /** After a failure, returns whether the server may have received the request. */
    public synchronized boolean mayHaveArrived() {
        return connected != null;
    }

    private Future<Response> within(long timeoutMillis, Future<Response> response) {
        return response.timeout(timeoutMillis, TimeUnit.MILLISECONDS).recover(failure -> {
            abort();
            return Future.failedFuture(failure);
        });
    }

    private Future<Response> attempt() {
        return client.request(options).compose(request -> {
            // The message may contain a URL with credentials.
            request.exceptionHandler(broken -> LOG.debug(
                    "an HTTP request failed exception={}", broken.getClass().getName()));
            if (!tryBegin(request)) {
                request.reset();
                return Future.failedFuture(new IllegalStateException("the request timed out before it was sent"));
            }
            return (bodyOrNull == null ? request.send() : request.send(bodyOrNull)).compose(this::read);
        });
    }

    private synchronized boolean tryBegin(HttpClientRequest request) {
        if (!isAborted) {
            connected = request;
        }
        return !isAborted;
    }

    private void abort() {
        HttpClientRequest request;
        synchronized (this) {
            isAborted = true;
            request = connected;
        }
        if (request != null) {
            request.reset();
        }
    }

    private Future<Response> read(HttpClientResponse head) {
        Promise<Response> result = Promise.promise();
        SSLSession session = head.request().connection().sslSession();
        Buffer body = Buffer.buffer();
        head.handler(part -> {
            int room = responseMaxBytes - body.length();
            body.appendBuffer(part, 0, Math.min(part.length(), room));
            if (part.length() > room && result.tryComplete(new Response(head, session, body, true))) {
                head.request().reset();
            }
        });
        head.endHandler(end -> result.tryComplete(new Response(head, session, body, false)));
        head.exceptionHandler(result::tryFail);
        return result.future();
    }
}
