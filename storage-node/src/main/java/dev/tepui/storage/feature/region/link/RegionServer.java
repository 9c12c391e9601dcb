package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.pool.control.region.ForwardedRequest;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.AsyncSemaphore;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.http.BoundedBody;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mTLS endpoint at which other regions reach this pool.
 *
 * <pre>
 * GET  /v1/time      the pool time
 * POST /v1/items     item versions, see {@link ItemBatchCodec}
 * POST /v1/greeting  the handshake, which exchanges the state of the two regions
 * POST /v1/demand    a request on behalf of a client of the other region
 * POST /v1/question  an anti-entropy query, see {@link AntiEntropyCodec}
 * POST /v1/request   a client's API request that the other region forwards, see {@link ForwardedRequest}
 * </pre>
 *
 * <p>The other bodies are JSON; see {@link RegionJson}. A response other than 200 has a human-readable text.
 */
public final class RegionServer {
    static final String TIME = "/v1/time";
    static final String ITEMS = "/v1/items";
    static final String HANDSHAKE = "/v1/greeting";
    static final String DEMAND = "/v1/demand";
    static final String ANTI_ENTROPY = "/v1/question";
    static final String REQUEST = "/v1/request";

    /** The status for a caller whose certificate belongs to no known peer region. */
    static final int UNKNOWN_CALLER = 403;

    private static final Logger LOG = LoggerFactory.getLogger(RegionServer.class);

    /** Enough for a handshake with the maximum number of tables, and for far more items than are ever sent at once. */
    private static final int BODY_MAX_BYTES = 16 << 20;

    private static final int IDLE_SECONDS = 90;
    private static final int HANDSHAKE_SECONDS = 10;

    /** Enough for all nodes of several other regions, even if they all connect to this node. */
    private static final int CONNECTIONS_MAX = 1_000;

    /** The number of batches in memory at once; further ones wait at the sender. */
    private static final int BATCHES_AT_ONCE = 8;

    private static final String OWNER = "tepui.region";

    /** The region that a connection was authenticated as, and the peer list used for that. */
    private record AuthenticatedPeer(RegionPeers peers, String region) {}

    /** The caller is not a known peer region. */
    private static final class ForeignPeerException extends RuntimeException {
        ForeignPeerException(String message) {
            super(message, null, false, false);
        }
    }

    private final Supplier<RegionPeers> peers;
    private final X509ExtendedKeyManager key;
    private final PoolTime poolTime;
    private final RegionHost host;
    private final BiFunction<String, ItemBatch, CompletionStage<ItemBatch.Outcome>> items;
    private final Function<ForwardedRequest, CompletionStage<ForwardedRequest.Response>> requests;
    private final Executor executor;
    private final AsyncSemaphore batchPermits;
    private final AtomicInteger connections = new AtomicInteger();
    private HttpServer server;

    /**
     * Creates the server; {@link #start} starts listening.
     *
     * @param peers the current peer regions
     * @param key presents this region's current certificate to them
     * @param items applies a batch that another region has sent
     * @param requests executes an API request from a client in another region
     * @param executor runs slow work, such as decoding items
     */
    public RegionServer(
            Supplier<RegionPeers> peers,
            X509ExtendedKeyManager key,
            PoolTime poolTime,
            RegionHost host,
            BiFunction<String, ItemBatch, CompletionStage<ItemBatch.Outcome>> items,
            Function<ForwardedRequest, CompletionStage<ForwardedRequest.Response>> requests,
            Executor executor) {
        this.peers = peers;
        this.key = key;
        this.poolTime = poolTime;
        this.host = host;
        this.items = items;
        this.requests = requests;
        this.executor = executor;
        this.batchPermits = new AsyncSemaphore(BATCHES_AT_ONCE, executor);
    }

    /** Starts listening and completes with the port. */
    public CompletionStage<Integer> start(Vertx vertx, String host, int port) {
        server = vertx.createHttpServer(new HttpServerOptions()
                        .setHost(host)
                        .setPort(port)
                        .setIdleTimeout(IDLE_SECONDS)
                        .setSsl(true)
                        .setUseAlpn(false)
                        .setEnabledSecureTransportProtocols(Set.of("TLSv1.3", "TLSv1.2"))
                        .setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true))
                        .setKeyCertOptions(KeyCertOptions.wrap(key))
                        .setTrustOptions(TrustOptions.wrap(new PeerTrust(this.peers)))
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                        .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS))
                .connectionHandler(this::count)
                .requestHandler(this::handle);
        return server.listen().map(HttpServer::actualPort).toCompletionStage();
    }

    /** Stops listening and gives requests in flight a short grace period. */
    public CompletionStage<Void> stop() {
        return server.shutdown(1, TimeUnit.SECONDS).toCompletionStage();
    }

    private void count(HttpConnection connection) {
        connection.closeHandler(closed -> connections.decrementAndGet());
        if (connections.incrementAndGet() > CONNECTIONS_MAX) {
            connection.close();
        }
    }

    private void handle(HttpServerRequest request) {
        CompletionStage<byte[]> response;
        try {
            response = dispatch(request, authenticate(request.connection().sslSession()));
        } catch (RuntimeException failure) {
            response = CompletableFuture.failedFuture(failure);
        }
        response.whenComplete((body, failure) -> {
            if (failure == null) {
                send(request, 200, Buffer.buffer(body));
            } else {
                reject(request, failure);
            }
        });
    }

    /** A region that has been removed from the peers is denied, even on an existing connection. */
    private String authenticate(SSLSession session) {
        RegionPeers peers = this.peers.get();
        if (session.getValue(OWNER) instanceof AuthenticatedPeer known && known.peers() == peers) {
            return known.region();
        }
        try {
            Certificate[] shown = session.getPeerCertificates();
            X509Certificate[] chain = Arrays.copyOf(shown, shown.length, X509Certificate[].class);
            String region = peers.authenticate(chain, trust -> trust.checkClientTrusted(chain, "UNKNOWN"))
                    .region();
            session.putValue(OWNER, new AuthenticatedPeer(peers, region));
            return region;
        } catch (SSLPeerUnverifiedException | CertificateException unknownPeer) {
            throw new ForeignPeerException(unknownPeer.getMessage());
        }
    }

    private CompletionStage<byte[]> dispatch(HttpServerRequest request, String region) {
        return switch (request.method().name() + " " + request.path()) {
            case "GET " + TIME -> CompletableFuture.completedFuture(RegionJson.write(poolTime.millis()));
            case "POST " + ITEMS -> items(request, region);
            case "POST " + HANDSHAKE ->
                body(request)
                        .toCompletionStage()
                        .thenComposeAsync(
                                body -> this.host.handleHandshake(from(region, RegionJson.handshake(body))), executor)
                        .thenApply(RegionJson::write);
            case "POST " + DEMAND ->
                body(request)
                        .toCompletionStage()
                        .thenComposeAsync(body -> this.host.handleRequest(region, RegionJson.request(body)), executor)
                        .thenApply(RegionJson::write);
            case "POST " + ANTI_ENTROPY ->
                body(request)
                        .toCompletionStage()
                        .thenComposeAsync(
                                body -> this.host.handleAntiEntropyQuery(
                                        region, AntiEntropyCodec.decode(body.getBytes())),
                                executor)
                        .thenApply(AntiEntropyCodec::encode);
            case "POST " + REQUEST ->
                body(request)
                        .toCompletionStage()
                        .thenComposeAsync(body -> requests.apply(ForwardedRequestJson.decodeRequest(body)), executor)
                        .thenApply(ForwardedRequestJson::encodeResponse);
            default -> throw new IllegalArgumentException("this release does not support the path " + request.path());
        };
    }

    private static RegionHandshake from(String region, RegionHandshake handshake) {
        if (!handshake.region().equals(region)) {
            throw new IllegalArgumentException(
                    "the certificate belongs to " + region + ", but the handshake names " + handshake.region());
        }
        return handshake;
    }

    private CompletionStage<byte[]> items(HttpServerRequest request, String region) {
        Future<Buffer> body = body(request);
        request.pause();
        return batchPermits.submit(() -> {
            request.resume();
            return body.toCompletionStage()
                    .thenComposeAsync(bytes -> items.apply(region, ItemBatchCodec.decode(bytes.getBytes())), executor)
                    .thenApply(RegionJson::write);
        });
    }

    private static Future<Buffer> body(HttpServerRequest request) {
        return BoundedBody.read(request, BODY_MAX_BYTES, RegionConnection.RESPONSE_MILLIS);
    }

    private static void reject(HttpServerRequest request, Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        int status = switch (cause) {
            case IllegalArgumentException wrong -> 400;
            case ForeignPeerException unknownPeer -> UNKNOWN_CALLER;
            case TimeoutException slow -> 408;
            case Groups.UnavailableException unavailable -> 503;
            case Groups.OutcomeUnknownException unknown -> 503;
            default -> 500;
        };
        if (status == 500 && !request.response().closed()) {
            LOG.error("a request from another region failed path={}", request.path(), cause);
        }
        send(
                request,
                status,
                Buffer.buffer(
                        status == 500 ? "internal error; see the member's log" : String.valueOf(cause.getMessage())));
    }

    private static void send(HttpServerRequest request, int status, Buffer body) {
        if (request.response().ended() || request.response().closed()) {
            return;
        }
        boolean hasBody = request.getHeader("Content-Length") != null || request.getHeader("Transfer-Encoding") != null;
        if (hasBody && !request.isEnded()) {
            // The rest of a rejected body will not be read.
            request.response().putHeader("Connection", "close");
        }
        request.response().setStatusCode(status).end(body);
    }
}
