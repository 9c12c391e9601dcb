package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientLoop;
import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.connection.LargeRequestLane;
import dev.tepui.storage.api.connection.TicketReleases;
import dev.tepui.storage.api.connection.TlsPort;
import io.vertx.core.Future;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** The part of the DAX server that runs on one event loop. */
final class DaxEventLoop extends ClientLoop {
    private final DaxServer.Parts parts;
    private final NetServerOptions options;
    private final IdleConnectionReaper<DaxConnection> watch;
    private final Executor thread = executor();
    private final BooleanSupplier closing;
    private TicketReleases releases;
    private LargeRequestLane largeRequests;

    /** Written only by the event loop. */
    private volatile int inFlight;

    DaxEventLoop(DaxServer.Parts parts, BooleanSupplier closing) {
        super(parts.config());
        this.closing = closing;
        this.parts = parts;
        ApiServerConfig config = parts.config();
        this.options = new NetServerOptions()
                .setHost(config.host())
                .setPort(config.port())
                .setTcpNoDelay(true)
                .setAcceptBacklog(ACCEPT_BACKLOG);
        this.watch = new IdleConnectionReaper<>(config, DaxConnection::close, DaxConnection::newMonitor);
    }

    @Override
    protected Port plain() {
        return port(options);
    }

    @Override
    protected Port secure(TlsPort tls) {
        return port(tls.secure(options));
    }

    private Port port(NetServerOptions of) {
        return Port.of(vertx.createNetServer(of).connectHandler(this::accept));
    }

    private void accept(NetSocket socket) {
        DaxConnection connection = new DaxConnection(parts, this, socket);
        connection.open(watch.add(connection, System.nanoTime()));
    }

    void closed(DaxConnection connection) {
        watch.remove(connection);
    }

    @Override
    protected void sweep(long nowNanos) {
        watch.sweep(nowNanos);
    }

    @Override
    public Future<?> start() {
        releases = new TicketReleases(vertx);
        largeRequests = new LargeRequestLane(vertx, parts.config());
        return super.start();
    }

    LargeRequestLane largeRequests() {
        return largeRequests;
    }

    TicketReleases releases() {
        return releases;
    }

    /** Runs tasks on the event loop. */
    Executor thread() {
        return thread;
    }

    void requestBegins() {
        changeInFlight(1);
    }

    void requestEnds() {
        changeInFlight(-1);
    }

    private void changeInFlight(int by) {
        inFlight += by;
    }

    @Override
    protected int inFlight() {
        return inFlight;
    }

    /** Whether each response closes its connection. */
    boolean isClosing() {
        return closing.getAsBoolean();
    }
}
