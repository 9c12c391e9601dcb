package dev.tepui.storage.api.http;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientLoop;
import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The part of the API server that runs on one event loop. */
final class ApiEventLoop extends ClientLoop {
    /** Session tokens take up to 4 KiB; nothing else is large. */
    private static final int HEADERS_MAX_BYTES = 16 * 1024;

    private final HttpServerOptions options;
    private final ApiExchanges exchanges;
    private final IdleConnectionReaper<HttpConnection> watch;
    private final Map<String, ApiServer.Route> routes;

    ApiEventLoop(ApiServer.Parts parts, Map<String, ApiServer.Route> routes, BooleanSupplier closing) {
        super(parts.config());
        this.routes = routes;
        ApiServerConfig config = parts.config();
        this.options = options(config.host(), config.port());
        this.watch = new IdleConnectionReaper<>(config, HttpConnection::close, TransferMonitor::new);
        this.exchanges = new ApiExchanges(parts, watch);
        exchanges.closeConnectionsWhile(closing);
    }

    @Override
    protected int inFlight() {
        return exchanges.inFlight();
    }

    @Override
    public Future<?> start() {
        exchanges.on(context);
        return super.start();
    }

    @Override
    protected void sweep(long nowNanos) {
        watch.sweep(nowNanos);
    }

    @Override
    protected Port plain() {
        return port(options);
    }

    @Override
    protected Port secure(TlsPort tls) {
        return port(tls.secure(options));
    }

    private Port port(HttpServerOptions of) {
        return Port.of(vertx.createHttpServer(of)
                .connectionHandler(this::accept)
                .requestHandler(routes.isEmpty() ? exchanges::begin : this::route)
                .invalidRequestHandler(exchanges::rejectInvalid));
    }

    private void route(HttpServerRequest request) {
        ApiServer.Route route = routes.get(request.uri());
        if (route == null) {
            exchanges.begin(request);
            return;
        }
        IdleConnectionReaper.State connection = watch.of(request.connection());
        connection.operationBegins();
        Future.fromCompletionStage(route.handle(request), context)
                .onComplete(sent -> connection.operationEnds(System.nanoTime()));
    }

    private void accept(HttpConnection connection) {
        watch.add(connection, System.nanoTime());
        connection.closeHandler(closed -> watch.remove(connection));
    }

    /** The server options. HTTP/1.1 only, which is what the SDKs use. */
    static HttpServerOptions options(String host, int port) {
        return new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setTcpNoDelay(true)
                .setAcceptBacklog(ACCEPT_BACKLOG)
                .setMaxHeaderSize(HEADERS_MAX_BYTES)
                .setMaxInitialLineLength(HEADERS_MAX_BYTES)
                // Otherwise every request passes through a handler for WebSocket extensions.
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                // Protocol detection would hide a connection from the idle reaper until it has sent enough bytes.
                .setHttp2ClearTextEnabled(false);
    }

    @Override
    public Future<?> stop() {
        exchanges.close();
        return Future.succeededFuture();
    }
}
