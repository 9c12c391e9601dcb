package dev.tepui.storage.api.connection;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.NetServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The part of a client-facing server that runs on one event loop: its ports, connections and buffers. */
public abstract class ClientLoop extends VerticleBase {
    /** The maximum number of connections waiting to be accepted. */
    protected static final int ACCEPT_BACKLOG = 1024;

    private static final long SWEEP_MILLIS = 1000;

    /**
     * A port of this event loop.
     *
     * @param listen starts listening
     * @param number supplies the port number once it is listening
     * @param shutdown stops accepting connections and closes the open ones within the given time
     */
    protected record Port(Supplier<Future<?>> listen, IntSupplier number, Function<Duration, Future<Void>> shutdown) {
        /** An HTTP port. */
        public static Port of(HttpServer server) {
            return new Port(server::listen, server::actualPort, server::shutdown);
        }

        /** A port for another protocol. */
        public static Port of(NetServer server) {
            return new Port(server::listen, server::actualPort, server::shutdown);
        }
    }

    private final ApiServerConfig config;
    private final List<Port> ports = new ArrayList<>();
    private volatile List<Integer> numbers = List.of();

    protected ClientLoop(ApiServerConfig config) {
        this.config = config;
    }

    /** Creates the plaintext port. */
    protected abstract Port plain();

    /** Creates the TLS port. */
    protected abstract Port secure(TlsPort tls);

    /** Closes connections that have timed out. Called every second. */
    protected abstract void sweep(long nowNanos);

    /** The number of requests in flight. Thread-safe. */
    protected abstract int inFlight();

    /** The port numbers, with the plaintext port first if there is one. */
    final List<Integer> ports() {
        return numbers;
    }

    /** Runs tasks on this event loop. */
    protected final Executor executor() {
        return task -> context.runOnContext(turn -> task.run());
    }

    @Override
    public Future<?> start() {
        // Not a PeriodicTask: the sweep must run on this event loop, the only thread that may access its connections.
        vertx.setPeriodic(SWEEP_MILLIS, id -> sweep(System.nanoTime()));
        TlsPort tls = config.tls();
        if (tls == null || !tls.alone()) {
            ports.add(plain());
        }
        if (tls != null) {
            ports.add(secure(tls));
        }
        return Future.all(ports.stream().map(port -> port.listen().get()).toList())
                .onSuccess(listening -> numbers =
                        ports.stream().map(port -> port.number().getAsInt()).toList());
    }

    /** See {@link ClientServer#stop}. */
    final Future<Void> shutdown(Duration deadline) {
        return Future.join(ports.stream()
                        .map(port -> port.shutdown().apply(deadline))
                        .toList())
                .mapEmpty();
    }
}
