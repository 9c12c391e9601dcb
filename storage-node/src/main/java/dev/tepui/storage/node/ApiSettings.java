package dev.tepui.storage.node;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.task.ThreadCounts;
import javax.net.ssl.X509ExtendedKeyManager;

/** Derives the settings of the client API from the configuration. */
final class ApiSettings {
    private ApiSettings() {}

    /** Builds the settings; {@code key} is null without TLS. */
    static Api.Settings of(Configuration configuration, X509ExtendedKeyManager key, boolean encrypted) {
        return new Api.Settings(
                server(configuration, configuration.ports().api())
                        .with(configuration.tls().api(key))
                        .with(configuration.origins()),
                configuration.region(),
                encrypted,
                configuration.collectionMaxBytes());
    }

    /** The same for the DAX port. */
    static ApiServerConfig ofAccelerator(Configuration configuration, X509ExtendedKeyManager key) {
        AcceleratorSettings accelerator = configuration.accelerator();
        return server(configuration, accelerator.port())
                .with(accelerator.tls(key, configuration.tls().tlsOnly()));
    }

    private static ApiServerConfig server(Configuration configuration, int port) {
        return ApiServerConfig.of(
                configuration.listenAddress(),
                port,
                ThreadCounts.ofThisProcess().eventLoops());
    }
}
