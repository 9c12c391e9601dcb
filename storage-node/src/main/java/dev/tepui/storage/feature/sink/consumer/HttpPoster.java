package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.http.BoundedRequest;
import dev.tepui.storage.wire.http.HttpClients;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ProxyOptions;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.concurrent.CompletionStage;

/**
 * Sends HTTP requests with Vert.x, using a bounded connection pool for each receiver. Redirects are not followed,
 * because only the destination in the Table resource may receive the data.
 */
public final class HttpPoster implements Poster, AutoCloseable {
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
        client = HttpClients.builder(
                        vertx,
                        new HttpClientOptions()
                                .setConnectTimeout(CONNECT_MILLIS)
                                .setKeepAliveTimeout(KEEP_ALIVE_SECONDS))
                .with(new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX).setMaxWaitQueueSize(WAITING_MAX))
                .build();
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
        options.setProxyOptions(proxyFor(options));
        if (post.credentials().authorities() != null) {
            // Connections are pooled by these options, so none is shared with a sink that trusts other CAs.
            options.setSslOptions(new ClientSSLOptions()
                    .setHostnameVerificationAlgorithm("HTTPS")
                    .setTrustOptions(new PemTrustOptions()
                            .addCertValue(Buffer.buffer(post.credentials().authorities()))));
        }
        int keptMax = post.responseBytesMax();
        return new BoundedRequest(client, options, Buffer.buffer(post.body()), Math.max(keptMax, BODY_MAX_BYTES))
                .send(post.timeoutMillis())
                .map(response -> new Response(
                        response.head().statusCode(),
                        response.head().getHeader("Retry-After"),
                        response.head().getHeader("X-Amz-Function-Error"),
                        new Bytes(response.body()
                                .getBytes(0, Math.min(keptMax, response.body().length())))))
                .toCompletionStage();
    }

    /** Vert.x does not use the default of the process. Returns null for a direct connection. */
    private static ProxyOptions proxyFor(RequestOptions request) {
        String scheme = Boolean.TRUE.equals(request.isSsl()) ? "https" : "http";
        // No other part of the URL matters, and Vert.x accepts more in them than the JDK.
        URI origin = URI.create(scheme + "://" + request.getHost());
        return ProxySelector.getDefault().select(origin).getFirst().address() instanceof InetSocketAddress proxy
                ? new ProxyOptions().setHost(proxy.getHostString()).setPort(proxy.getPort())
                : null;
    }

    @Override
    public void close() {
        client.close();
    }
}
