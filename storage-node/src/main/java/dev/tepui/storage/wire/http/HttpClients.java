package dev.tepui.storage.wire.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.ClientResolverConfig;
import io.vertx.core.http.HttpClientBuilder;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientOptions;
import java.time.Duration;

/** Creates the HTTP clients with which a member calls sinks, the operator and other regions. */
public final class HttpClients {
    /** Vert.x would keep calling the address of a deleted Service for five minutes, whatever the TTL of its name. */
    private static final Duration RESOLVE_AGAIN_AFTER = Duration.ofSeconds(5);

    private HttpClients() {}

    public static HttpClientBuilder builder(Vertx vertx, HttpClientOptions options) {
        return vertx.httpClientBuilder()
                .with(options)
                .with(new HttpClientConfig(options)
                        .setResolverConfig(new ClientResolverConfig().setMaxKeepAlive(RESOLVE_AGAIN_AFTER)));
    }
}
