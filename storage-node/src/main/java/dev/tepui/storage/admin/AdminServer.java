package dev.tepui.storage.admin;

import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.policy.IpRange;
import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import dev.tepui.storage.wire.http.AllowedOrigins;
import dev.tepui.storage.wire.http.BoundedBody;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of the admin port. It checks the token and the recipient of every request under {@code /v1/}, and
 * passes requests to the {@link AdminRoutes} that subsystems have registered. Other paths need no token. It denies all
 * requests of web pages that are not on a loopback address.
 *
 * <p>It listens before this node belongs to a pool. Handlers run on an event loop and must not block.
 */
public final class AdminServer {
    /** A CreateTable request with 50 long tags has 20 KB. */
    static final int BODY_MAX_BYTES = 256 * 1024;

    private static final long BODY_TIMEOUT_MILLIS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);

    private static final int IDLE_SECONDS = 60;

    /** Clients without the admin token that stop reading must not take the memory of the API's requests. */
    private static final int UNSENT_MAX_BYTES = 16 << 20;

    /** The addresses at which the connections of a port forward arrive. */
    private static final Set<String> FORWARDED = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");

    /**
     * The identity of the node.
     *
     * @param host the name by which others reach it
     */
    public record Identity(String node, String host, String zone, String pool, String version) {}

    /**
     * The values against which a request under {@code /v1/} is checked.
     *
     * @param poolId the pool ID; empty until this node belongs to a pool
     * @param tls the certificates that the node uses
     */
    public record Guard(
            Identity identity, AdminToken token, Supplier<Optional<String>> poolId, Supplier<TlsState> tls) {}

    private final Vertx vertx;
    private final AdminRoutes routes;
    private final Guard guard;
    private final ServiceReadiness service;
    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicLong unsentBytes = new AtomicLong();
    private boolean tlsOnly;

    /** Creates the server; {@link #start} listens. Requests under {@code /v1/} are reported to {@code service}. */
    public AdminServer(Vertx vertx, AdminRoutes routes, Guard guard, ServiceReadiness service) {
        this.vertx = vertx;
        this.routes = routes;
        this.guard = guard;
        this.service = service;
    }

    /**
     * Starts listening and completes with the ports. The plaintext port always serves probes and metrics. It also
     * serves the other routes, unless the node is TLS-only and all members use TLS.
     *
     * @param tls the TLS port, or null for none
     */
    public CompletionStage<List<Integer>> start(String host, int port, TlsPort tls) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setIdleTimeout(IDLE_SECONDS)
                .setHttp2ClearTextEnabled(false)
                .setMaxHeaderSize(16 * 1024)
                .setMaxInitialLineLength(8 * 1024);
        servers.add(vertx.createHttpServer(options).requestHandler(this::handle));
        if (tls != null) {
            tlsOnly = tls.alone();
            servers.add(vertx.createHttpServer(tls.secure(options)).requestHandler(this::handle));
        }
        return Future.all(servers.stream().map(HttpServer::listen).toList())
                .map(all -> servers.stream().map(HttpServer::actualPort).toList())
                .toCompletionStage();
    }

    /** Stops listening, with a short grace period for requests in flight. */
    public CompletionStage<Void> stop() {
        return Future.join(servers.stream()
                        .map(server -> server.shutdown(1, TimeUnit.SECONDS))
                        .toList())
                .<Void>mapEmpty()
                .toCompletionStage();
    }

    private void handle(HttpServerRequest request) {
        request.exceptionHandler(broken -> LOG.debug("an admin connection failed reason={}", FailureText.of(broken)));
        CompletableFuture.completedFuture(request)
                .thenCompose(this::dispatch)
                .exceptionally(failure -> AdminRoutes.failed(request.path(), failure))
                .thenAccept(response -> send(request, response));
    }

    private void send(HttpServerRequest request, AdminResponse wanted) {
        if (request.response().ended() || request.response().closed()) {
            return;
        }
        boolean hasBody = request.getHeader("Content-Length") != null || request.getHeader("Transfer-Encoding") != null;
        if (hasBody && !request.isEnded()) {
            // The rest of a rejected body will not be read.
            request.response().putHeader("Connection", "close");
        }
        int bytes = wanted.body().length > BODY_MAX_BYTES && !needsToken(request) ? wanted.body().length : 0;
        AdminResponse response = unsentBytes.getAndAdd(bytes) < UNSENT_MAX_BYTES || bytes == 0
                ? wanted
                : AdminResponse.error(503, "Unavailable", "too many large responses are in flight");
        request.response()
                .setStatusCode(response.status())
                .putHeader("Content-Type", response.contentType())
                .end(Buffer.buffer(response.body()))
                .onComplete(sent -> unsentBytes.addAndGet(-bytes));
    }

    private static boolean needsToken(HttpServerRequest request) {
        return request.path() != null && request.path().startsWith("/v1/");
    }

    private CompletionStage<AdminResponse> dispatch(HttpServerRequest request) {
        String path = request.path() == null ? "" : request.path();
        if (mayComeFromForeignPage(request)) {
            return done(AdminResponse.error(
                    403, "Forbidden", "web pages cannot use this port; reach a port forward as localhost"));
        }
        if (needsToken(request)) {
            service.recordRequest(0);
            Optional<AdminResponse> denial = denial(request);
            if (denial.isPresent()) {
                return done(denial.get());
            }
        }
        return routes.respond(
                new AdminCall(request.method().name(), path, request.headers(), request::getParam, () -> body(request)),
                guard.poolId().get().isPresent());
    }

    /** After DNS rebinding to a port forward, a GET has no Origin header, but its Host header names the page. */
    private boolean mayComeFromForeignPage(HttpServerRequest request) {
        String origin = request.getHeader("Origin");
        if (origin != null) {
            return !AllowedOrigins.LOOPBACK.allows(origin);
        }
        String host = request.getHeader("Host");
        boolean hasToken = !guard.token().get().isEmpty() && guard.token().accepts(request.getHeader("Authorization"));
        return host != null
                && !hasToken
                && FORWARDED.contains(request.localAddress().hostAddress())
                && !isOwnHost(host.toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", ""));
    }

    /** A sidecar may also connect to the loopback address, for a probe or scrape that names the pod's address. */
    private boolean isOwnHost(String host) {
        return host.startsWith("[")
                || IpRange.isAddress(host)
                || host.equals(guard.identity().host())
                || AllowedOrigins.LOOPBACK.allows("http://" + host);
    }

    private Optional<AdminResponse> denial(HttpServerRequest request) {
        if (tlsOnly && !request.isSSL() && !isMigratingToTls()) {
            return Optional.of(AdminResponse.error(403, "Forbidden", "this path is served over TLS only"));
        }
        if (!guard.token().accepts(request.getHeader("Authorization"))) {
            return Optional.of(AdminResponse.error(401, "Unauthorized", "this path requires the pool's admin token"));
        }
        return Optional.ofNullable(IntendedRecipient.mismatch(
                        request.headers(),
                        guard.identity(),
                        guard.poolId().get().orElse(null)))
                .map(objection -> AdminResponse.error(421, "Misdirected", objection));
    }

    /** While some members have no certificate, the operator calls all of them without TLS. */
    private boolean isMigratingToTls() {
        TlsState.Use members = guard.tls().get().members();
        return members != null && Boolean.TRUE.equals(members.plain());
    }

    private static CompletionStage<Buffer> body(HttpServerRequest request) {
        return BoundedBody.read(request, BODY_MAX_BYTES, BODY_TIMEOUT_MILLIS).toCompletionStage();
    }

    private static CompletionStage<AdminResponse> done(AdminResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
