package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.feature.region.link.RegionPeers.Peer;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.pool.control.region.RegionLink.UnreachableException;
import dev.tepui.storage.wire.http.BoundedRequest;
import dev.tepui.storage.wire.http.HttpClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.security.cert.CertificateException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS connection pools for one peer region. The address is resolved for every new connection and connections have
 * a limited lifetime, so that traffic follows address changes and spreads over all nodes there. Thread-safe.
 */
final class RegionConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegionConnection.class);

    /** One per batch in flight; see {@code RegionConsumers}. */
    static final int CONNECTIONS = 32;

    /** The response timeout, after which a request no longer counts as in flight. */
    static final long RESPONSE_MILLIS = 20_000;

    /** The number of concurrent requests that one node's clients can have at another region. */
    private static final int REQUEST_CONNECTIONS = 8;

    private static final int CONNECT_MILLIS = 3_000;
    private static final int IDLE_SECONDS = 60;
    private static final int LIFE_SECONDS = 600;

    /** Enough for a handshake that lists the maximum number of tables. */
    private static final int RESPONSE_MAX_BYTES = 16 << 20;

    private static final int REASON_MAX_LENGTH = 300;

    /** The TLS alerts with which a server rejects a client certificate (RFC 8446, section 6.2). */
    private static final Pattern CERTIFICATE_ALERT =
            Pattern.compile("bad_certificate|certificate_unknown|certificate_required|unknown_ca");

    private final String here;
    private final String region;
    private final Supplier<RegionPeers> peers;

    /** A separate pool, so that control messages never queue behind slow requests. */
    private final HttpClientAgent controlClient;

    private final HttpClientAgent requestClient;
    private final HttpClientAgent items;

    RegionConnection(Vertx vertx, String here, String region, Supplier<RegionPeers> peers, X509ExtendedKeyManager key) {
        this.here = here;
        this.region = region;
        this.peers = peers;
        HttpClientOptions options = new HttpClientOptions()
                .setSsl(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3", "TLSv1.2"))
                .setKeyCertOptions(KeyCertOptions.wrap(key))
                .setTrustOptions(
                        TrustOptions.wrap(new PeerTrust(() -> peers.get().only(region))))
                // The certificate names the region, not the host, and the trust manager checks that name.
                .setVerifyHost(false)
                .setConnectTimeout(CONNECT_MILLIS)
                .setIdleTimeout(IDLE_SECONDS)
                .setKeepAliveTimeout(IDLE_SECONDS / 2);
        controlClient = client(vertx, options, 2);
        requestClient = client(vertx, options, REQUEST_CONNECTIONS);
        items = client(vertx, options, CONNECTIONS);
    }

    private static HttpClientAgent client(Vertx vertx, HttpClientOptions options, int connections) {
        return HttpClients.builder(vertx, options)
                .with(new PoolOptions()
                        .setHttp1MaxSize(connections)
                        .setMaxLifetime(LIFE_SECONDS)
                        .setMaxLifetimeUnit(TimeUnit.SECONDS))
                // The affected requests fail with the same error.
                .withConnectHandler(connection -> connection.exceptionHandler(
                        broken -> LOG.debug("a connection to a region failed reason={}", FailureText.of(broken))))
                .build();
    }

    /** Sends a short control message; {@code body} may be null. Fails with {@link UnreachableException}. */
    CompletionStage<Buffer> ask(HttpMethod method, String path, byte[] body, long withinMillis) {
        return call(controlClient, method, path, body, withinMillis);
    }

    /** Sends a request that may take a while to execute. Fails like {@link #ask}. */
    CompletionStage<Buffer> execute(String path, byte[] body) {
        return call(requestClient, HttpMethod.POST, path, body, RESPONSE_MILLIS);
    }

    /** Sends a batch of items. Fails like {@link #ask}. */
    CompletionStage<Buffer> send(byte[] batch) {
        return call(items, HttpMethod.POST, RegionServer.ITEMS, batch, RESPONSE_MILLIS);
    }

    private CompletionStage<Buffer> call(
            HttpClientAgent client, HttpMethod method, String path, byte[] body, long withinMillis) {
        Peer peer = peers.get().find(region);
        if (peer == null || peer.trust() == null) {
            return CompletableFuture.failedFuture(
                    new UnreachableException(peer == null ? "this pool has no peer " + region : peer.problem()));
        }
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setServer(SocketAddress.inetSocketAddress(
                        peer.endpoint().port(), peer.endpoint().host()))
                .setHost(RegionPeers.certificateName(region))
                .setPort(peer.endpoint().port())
                .setURI(path)
                .setFollowRedirects(false);
        return new BoundedRequest(client, options, body == null ? null : Buffer.buffer(body), RESPONSE_MAX_BYTES)
                .sendIdempotent(withinMillis)
                .map(this::bodyOf)
                .recover(failure -> Future.failedFuture(
                        failure instanceof UnreachableException ? failure : unreachable(peer, failure)))
                .toCompletionStage();
    }

    private UnreachableException unreachable(Peer peer, Throwable failure) {
        Throwable cause = failure;
        // The innermost cause explains why a certificate was rejected.
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String reason = FailureText.of(cause);
        if (cause instanceof SSLException && CERTIFICATE_ALERT.matcher(reason).find()) {
            return new UnreachableException(region + " rejects the certificate of " + here + ": "
                    + RegionPeers.copyInstruction(here, region) + " (" + shortened(reason) + ")");
        }
        if (cause instanceof CertificateException) {
            return new UnreachableException(
                    "the TLS handshake with " + peer.endpoint() + " failed: " + shortened(reason));
        }
        return new UnreachableException(region + " does not respond at " + peer.endpoint() + ": " + shortened(reason));
    }

    private Buffer bodyOf(BoundedRequest.Response response) {
        if (response.isTruncated()) {
            throw new UnreachableException(region + " returned a response that is too large");
        }
        if (response.head().statusCode() == RegionServer.UNKNOWN_CALLER) {
            // A connection that resumes the TLS session would present the same certificate.
            response.session().invalidate();
            response.head().request().connection().close();
        }
        if (response.head().statusCode() != 200) {
            throw new UnreachableException(region + " rejected the request: "
                    + shortened(response.body().toString()));
        }
        return response.body();
    }

    private static String shortened(String text) {
        return text.length() > REASON_MAX_LENGTH ? text.substring(0, REASON_MAX_LENGTH) : text;
    }

    @Override
    public void close() {
        controlClient.close();
        requestClient.close();
        items.close();
    }
}
