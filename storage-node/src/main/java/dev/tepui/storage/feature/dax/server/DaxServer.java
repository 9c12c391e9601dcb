package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientLoop;
import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.feature.dax.client.DaxEndpoints;
import dev.tepui.storage.feature.dax.method.NameResolver;
import io.vertx.core.Vertx;

/** The server for DynamoDB Accelerator (DAX) clients. Translates their requests to the operations of the API. */
public final class DaxServer extends ClientServer {
    /**
     * The dependencies that the event loops share.
     *
     * @param budget the memory budget for large requests, which other servers may share
     * @param nodes the endpoints that clients are directed to
     * @param cache null if there is none
     */
    public record Parts(
            ApiServerConfig config,
            Dispatcher dispatcher,
            AccessGate access,
            RequestObserver observer,
            RequestBudget budget,
            NameResolver names,
            DaxEndpoints nodes,
            ResponseCache cache) {}

    private final Parts parts;

    /** Creates a server that is not yet listening. */
    public DaxServer(Vertx vertx, Parts parts) {
        super(vertx, parts.config());
        this.parts = parts;
    }

    @Override
    protected ClientLoop loop() {
        return new DaxEventLoop(parts, this::isClosing);
    }
}
