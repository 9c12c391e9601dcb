package dev.tepui.storage.api.connection;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Base class of the client-facing servers, which run on several event loops.
 *
 * <p>Shutdown is graceful and has two steps. After {@link #windDown}, every response closes its connection, but new
 * connections are still accepted. {@link #stop} stops accepting, closes the idle connections and waits for the requests
 * in flight.
 */
public abstract class ClientServer {
    private final Vertx vertx;
    private final ApiServerConfig config;
    private final List<ClientLoop> loops = new ArrayList<>();
    private volatile int port;
    private volatile BooleanSupplier closing = () -> false;

    /** Creates a server that is not listening yet. */
    protected ClientServer(Vertx vertx, ApiServerConfig config) {
        this.vertx = vertx;
        this.config = config;
    }

    /** Creates the server's part for one more event loop, not yet started. */
    protected abstract ClientLoop loop();

    /** Starts listening; completes with the port, or exceptionally when it cannot be bound. Call once. */
    public final CompletionStage<Integer> start() {
        // Event loops share a port by its number, so an ephemeral port can have only one.
        int count = config.port() == 0 ? 1 : config.eventLoops();
        for (int i = 0; i < count; i++) {
            loops.add(loop());
        }
        Iterator<ClientLoop> next = loops.iterator();
        return vertx.deployVerticle((Supplier<ClientLoop>) next::next, new DeploymentOptions().setInstances(count))
                .map(id -> port = ports().getFirst())
                .toCompletionStage();
    }

    /** The port, once started. */
    public final int port() {
        return port;
    }

    /** All ports, once started: the plaintext port first, if there is one, then the TLS port. */
    public final List<Integer> ports() {
        return loops.getFirst().ports();
    }

    /** The number of requests in flight. */
    public final int inFlight() {
        return loops.stream().mapToInt(ClientLoop::inFlight).sum();
    }

    /** One executor per event loop; empty before the server has started. */
    public final List<Executor> eventLoops() {
        return loops.stream().map(ClientLoop::executor).toList();
    }

    /** Drains clients gradually: each response closes its connection, and the client may reconnect to another node. */
    public final void windDown() {
        closeConnectionsWhile(() -> true);
    }

    /** Makes each response close its connection while the condition holds. */
    public final void closeConnectionsWhile(BooleanSupplier condition) {
        closing = condition;
    }

    protected final boolean isClosing() {
        return closing.getAsBoolean();
    }

    /** Stops gracefully; completes when all connections are closed, at the latest after {@code deadline}. */
    public final CompletionStage<Void> stop(Duration deadline) {
        windDown();
        List<Future<Void>> stopping =
                loops.stream().map(loop -> loop.shutdown(deadline)).toList();
        return Future.join(stopping).<Void>mapEmpty().toCompletionStage();
    }
}
