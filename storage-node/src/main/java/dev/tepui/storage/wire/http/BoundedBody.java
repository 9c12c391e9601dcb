package dev.tepui.storage.wire.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.TimeUnit;

/** Reads the body of a request to an internal port. */
public final class BoundedBody {
    private BoundedBody() {}

    /** Fails with an IllegalArgumentException if the body is too large, and a TimeoutException if it is too slow. */
    public static Future<Buffer> read(HttpServerRequest request, int maxBytes, long timeoutMillis) {
        Promise<Buffer> promise = Promise.promise();
        Buffer body = Buffer.buffer();
        request.handler(part -> {
            if (body.length() + part.length() > maxBytes) {
                request.pause();
                promise.tryFail(new IllegalArgumentException("the request body exceeds " + maxBytes + " bytes"));
            } else {
                body.appendBuffer(part);
            }
        });
        request.endHandler(end -> promise.tryComplete(body));
        request.exceptionHandler(promise::tryFail);
        return promise.future().timeout(timeoutMillis, TimeUnit.MILLISECONDS);
    }
}
