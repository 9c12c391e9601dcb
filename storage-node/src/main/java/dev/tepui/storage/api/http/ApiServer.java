package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientLoop;
import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestObserver;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The HTTP server for the DynamoDB API of a node. */
public final class ApiServer extends ClientServer {
    /**
     * The dependencies that the event loops share.
     *
     * @param budget the memory budget for large requests, which other servers may share
     */
    public record Parts(
            ApiServerConfig config,
            Dispatcher dispatcher,
            AccessGate access,
            RequestObserver observer,
            RequestBudget budget,
            MultiRegionEndpoint multiRegion) {}

    /** Handles the requests for a path that is not part of the DynamoDB API, without access control. */
    public interface Route {
        /** Called on an event loop, so it must not block. Completes when the response has been sent. */
        CompletionStage<?> handle(HttpServerRequest request);
    }

    private final Vertx vertx;
    private final Parts parts;
    private final Map<String, Route> routes = new HashMap<>();

    /** Creates a server that is not yet listening. */
    public ApiServer(Vertx vertx, Parts parts) {
        super(vertx, parts.config());
        this.vertx = vertx;
        this.parts = parts;
    }

    /** The number of requests that were throttled because large requests had exhausted the memory budget. */
    public long rejected() {
        return parts.budget().rejected();
    }

    public Dispatcher dispatcher() {
        return parts.dispatcher();
    }

    /** Adds a route. Call before the server starts. */
    public void addRoute(String path, Route route) {
        routes.put(path, route);
    }

    /** Creates another server on the same Vert.x instance. */
    public ApiServer withParts(Parts others) {
        return new ApiServer(vertx, others);
    }

    /** Serves the port of this started server on a second address too, until Vert.x is closed. */
    public CompletionStage<Integer> listenAlsoOn(String host) {
        ApiServer other = withParts(new Parts(
                ApiServerConfig.of(host, port(), 1).with(parts.config().origins()),
                parts.dispatcher(),
                parts.access(),
                parts.observer(),
                parts.budget(),
                parts.multiRegion()));
        other.routes.putAll(routes);
        return other.start();
    }

    @Override
    protected ClientLoop loop() {
        return new ApiEventLoop(parts, Map.copyOf(routes), this::isClosing);
    }
}
