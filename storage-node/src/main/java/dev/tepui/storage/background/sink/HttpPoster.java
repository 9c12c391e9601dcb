package dev.tepui.storage.background.sink;

import dev.tepui.storage.model.item.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends HTTP requests with Vert.x, using a bounded connection pool for each receiver. Redirects are not followed,
 * because only the destination in the Table resource may receive the data.
 */
public final class HttpPoster implements Poster, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPoster.class);
    private static final int CONNECT_MILLIS = 5_000;
    private static final int KEEP_ALIVE_SECONDS = 30;

    /** Enough for the groups that a node usually leads; each has up to ten requests in flight per sink. */
    private static final int CONNECTIONS_MAX = 256;

    private static final int WAITING_MAX = 1_024;

    /** Up to this size, an unwanted body is read so that the connection can be reused. */
    private static final int BODY_MAX_BYTES = 64 * 1024;

    private final HttpClientAgent client;

    /** Creates the client; nothing is sent yet. */
    public HttpPoster(Vertx vertx) {
        client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setKeepAliveTimeout(KEEP_ALIVE_SECONDS),
                new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX).setMaxWaitQueueSize(WAITING_MAX));
    }

    @Override
    public CompletionStage<Response> post(Post post) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(post.url())
                .setConnectTimeout(Math.min(CONNECT_MILLIS, post.timeoutMillis()))
                .setFollowRedirects(false)
                .putHeader("Content-Type", post.contentType())
                .putHeader("User-Agent", "tepui");
        post.credentials().headers().forEach(options::putHeader);
        if (post.credentials().authorities() != null) {
            // Connections are pooled by these options, so none is shared with a sink that trusts other CAs.
            options.setSslOptions(new ClientSSLOptions()
                    .setHostnameVerificationAlgorithm("HTTPS")
                    .setTrustOptions(new PemTrustOptions()
                            .addCertValue(Buffer.buffer(post.credentials().authorities()))));
        }
        AtomicReference<Exchange> exchange = new AtomicReference<>(new Exchange(null, false));
        return client.request(options)
                .compose(request -> {
                    request.exceptionHandler(broken -> LOG.debug(
                            "sink request failed exception={}",
                            broken.getClass().getName()));
                    Exchange before = exchange.getAndSet(new Exchange(request, false));
                    if (before.over()) {
                        request.reset();
                        return Future.failedFuture(
                                new IllegalStateException("the request timed out before it was sent"));
                    }
                    return request.send(Buffer.buffer(post.body()))
                            .compose(response -> read(request, response, post.responseBytesMax()));
                })
                .timeout(post.timeoutMillis(), TimeUnit.MILLISECONDS)
                .onFailure(failure -> {
                    HttpClientRequest request =
                            exchange.getAndSet(new Exchange(null, true)).request();
                    if (request != null) {
                        // Otherwise its connection would stay occupied until the receiver responds.
                        request.reset();
                    }
                })
                .toCompletionStage();
    }

    /** The request, once it has a connection, and whether the caller has stopped waiting for its response. */
    private record Exchange(HttpClientRequest request, boolean over) {}

    private static Future<Response> read(HttpClientRequest request, HttpClientResponse response, int keptMax) {
        Promise<Response> result = Promise.promise();
        Buffer kept = Buffer.buffer();
        long[] length = {0};
        response.handler(part -> {
            length[0] += part.length();
            kept.appendBuffer(part, 0, Math.min(part.length(), keptMax - kept.length()));
            if (length[0] > Math.max(keptMax, BODY_MAX_BYTES) && result.tryComplete(respond(response, kept))) {
                request.reset();
            }
        });
        response.endHandler(end -> result.tryComplete(respond(response, kept)));
        response.exceptionHandler(result::tryFail);
        return result.future();
    }

    private static Response respond(HttpClientResponse response, Buffer body) {
        return new Response(
                response.statusCode(),
                response.getHeader("Retry-After"),
                response.getHeader("X-Amz-Function-Error"),
                new Bytes(body.getBytes()));
    }

    @Override
    public void close() {
        client.close();
    }
}
