package dev.tepui.storage.api.access;

import dev.tepui.storage.api.access.sts.StsEndpoint;
import dev.tepui.storage.api.access.sts.TestIssuer;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestLog;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.simulation.VirtualTime;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A real server with authentication, sessions and authorization, and with the table {@code orders}. */
final class RoleServer implements AutoCloseable {
    static final TestSigner ROOT = new TestSigner("AKIAROOT", "root secret", null);

    /** The key of the ServiceAccount {@code shop/backend}. */
    static final TestSigner BACKEND = new TestSigner("AKIABACKEND", "backend secret", null);

    private static final long START_MILLIS = 1_800_000_000_000L;

    /** What Kubernetes allows, as {@code NAMESPACE:NAME VERB RESOURCE}. */
    final Set<String> granted = ConcurrentHashMap.newKeySet();

    /** The ServiceAccount tokens that Kubernetes accepts. */
    final Set<String> validTokens = ConcurrentHashMap.newKeySet();

    final TestLog audit = new TestLog();
    final VirtualTime time = new VirtualTime();
    private volatile AccessSettings settings;
    private TestServer server;

    RoleServer() {
        set(Mode.REQUIRED);
        GrantCache rights = new GrantCache(
                (user, grants) -> CompletableFuture.completedFuture(grants.stream()
                        .map(grant -> granted.contains(user.replace("system:serviceaccount:", "") + " "
                                + grant.right().verb() + " " + grant.table()))
                        .toList()),
                new PeerGrantExchange(List::of, null),
                time,
                new GrantCacheFile(Path.of("nowhere"), () -> 0, time, task -> {}));
        var authorizer = new RequestAuthorizer(
                rights, () -> server.pool().current(), () -> server.pool().latest(), "us-east-1", this::now);
        var logins = new StsEndpoint(
                () -> settings,
                token -> CompletableFuture.completedFuture(validTokens.contains(token)),
                this::now,
                authorizer.roles());
        var parts = new AccessGate.Parts(
                () -> settings,
                new SignatureAuthentication(() -> settings, logins.sessions(), this::now),
                authorizer,
                logins,
                this::now);
        server = new TestServer(
                ApiServerConfig.of("127.0.0.1", 0, 1),
                new AccessGate(parts, new RecentDenials(this::now), new AuditLog(audit, "us-east-1", this::now)));
        call(ROOT, "CreateTable", """
                {`TableName`: `orders`, `BillingMode`: `PAY_PER_REQUEST`,
                 `AttributeDefinitions`: [{`AttributeName`: `pk`, `AttributeType`: `S`}],
                 `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}]}""");
    }

    private long now() {
        return START_MILLIS + time.nowMillis();
    }

    void set(Mode mode) {
        List<StaticKey> keys = List.of(
                new StaticKey(ROOT.accessKeyId(), ROOT.secret(), null, null),
                new StaticKey(BACKEND.accessKeyId(), BACKEND.secret(), "shop", "backend"));
        settings = new AccessSettings(mode, keys, List.of(new SessionKey(1, new byte[32])), List.of());
    }

    /** Replaces the access keys. */
    void setKeys(StaticKey... keys) {
        settings = new AccessSettings(settings.mode(), List.of(keys), settings.sessionKeys(), settings.issuers());
    }

    /** Issues a valid token of the ServiceAccount {@code shop/backend}. */
    String issueToken(long seconds) throws GeneralSecurityException {
        TestIssuer issuer = TestIssuer.withEllipticCurve("one");
        settings = new AccessSettings(
                settings.mode(), settings.keys(), settings.sessionKeys(), List.of(TestIssuer.trusted(issuer)));
        String token = issuer.token(TestIssuer.claims("shop", "backend", now() / 1_000 + seconds));
        validTokens.add(token);
        return token;
    }

    /** Sends a request to the token service, and returns the body of the response. */
    String sts(TestSigner signer, String action, String parameters) {
        String form = "Version=2011-06-15&Action=" + action + parameters;
        return send("application/x-www-form-urlencoded", form, headers(signer, "sts", null, form))
                .body();
    }

    /** Sends an API request, in which backticks stand for double quotes. Returns the error, or an empty text. */
    String call(TestSigner signer, String operation, String json) {
        String body = json.replace('`', '"');
        HttpResponse<String> response = send(
                "application/x-amz-json-1.0",
                body,
                headers(signer, "dynamodb", "DynamoDB_20120810." + operation, body));
        return response.statusCode() == 200 ? "" : response.body();
    }

    private Map<String, String> headers(TestSigner signer, String service, String target, String body) {
        return signer.headers(Instant.ofEpochMilli(now()), "127.0.0.1:" + server.port(), service, target, body);
    }

    private HttpResponse<String> send(String type, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri())
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return server.send(request.build());
    }

    @Override
    public void close() {
        server.close();
    }
}
