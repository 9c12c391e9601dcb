package dev.tepui.storage.api.http;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.Authorization;
import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.access.SignatureAuthentication;
import dev.tepui.storage.api.access.TestSigner;
import dev.tepui.storage.api.access.sts.StsEndpoint;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.dax.server.DaxServer;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.pool.control.provisioning.TokenReviews;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** A real server that authenticates its clients, with a fixed clock. */
public final class AuthenticatingServer implements AutoCloseable {
    public static final Instant NOW = Instant.parse("2026-12-24T05:00:00Z");

    /** Signs with the account's root key. */
    public static final TestSigner ROOT =
            new TestSigner("AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY", null);

    /** Signs with a ServiceAccount's key. */
    static final TestSigner ORDERS = new TestSigner("AKIAORDERS", "another secret", null);

    static final String FORM = "application/x-www-form-urlencoded";
    static final String JSON = "application/x-amz-json-1.0";

    /** Rejects a large request as soon as it is buffered. */
    private static final ApiServerConfig WITHOUT_MEMORY =
            new ApiServerConfig("127.0.0.1", 0, 1, 10, Duration.ofSeconds(30), Duration.ofSeconds(30), 0);

    public final RecentDenials rejections = new RecentDenials(NOW::toEpochMilli);
    public final TestLog audit = new TestLog();
    private final TestServer server;
    private volatile AccessSettings settings;
    private volatile Authorization authorization = Authorization.OPEN;

    public AuthenticatingServer() {
        this(WITHOUT_MEMORY);
    }

    AuthenticatingServer(ApiServerConfig config) {
        set(Mode.REQUIRED);
        StsEndpoint logins =
                new StsEndpoint(() -> settings, TokenReviews.NONE, NOW::toEpochMilli, namespace -> Account.OWNER);
        AccessGate.Parts parts = new AccessGate.Parts(
                () -> settings,
                new SignatureAuthentication(() -> settings, logins.sessions(), NOW::toEpochMilli),
                new Authorization() {
                    @Override
                    public CompletionStage<PlanAuthorizer> permit(Call call, Operations.Entry entry) {
                        return authorization.permit(call, entry);
                    }

                    @Override
                    public CompletionStage<Void> permit(Caller caller, ItemAccessKind use, String tableOrNull) {
                        return authorization.permit(caller, use, tableOrNull);
                    }
                },
                logins,
                NOW::toEpochMilli);
        AuditLog log = new AuditLog(audit, "us-east-1", NOW::toEpochMilli);
        server = new TestServer(config, new AccessGate(parts, rejections, log));
    }

    public void set(Mode mode) {
        settings = new AccessSettings(
                mode,
                List.of(
                        new StaticKey(ROOT.accessKeyId(), ROOT.secret(), null, null),
                        new StaticKey(ORDERS.accessKeyId(), ORDERS.secret(), "shop", "orders")),
                List.of(),
                List.of());
    }

    public void set(Authorization other) {
        authorization = other;
    }

    HttpResponse<String> send(String type, String body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri())
                .header("Content-Type", type)
                .header("User-Agent", "test")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return server.send(request.build());
    }

    /** The plaintext port, and then the TLS port if there is one. */
    List<Integer> ports() {
        return server.server().ports();
    }

    /** Starts the DAX port, which uses the same access gate. */
    public DaxServer accelerate() {
        return server.accelerate();
    }

    /** Like {@link #accelerate}, with a cache. */
    public DaxServer accelerateWithCache() {
        return server.accelerateWithCache();
    }

    /** The headers that sign a request with the account's root key. */
    Map<String, String> signature(String service, String target, String body) {
        return signature(ROOT, service, target, body);
    }

    private Map<String, String> signature(TestSigner signer, String service, String target, String body) {
        return signer.headers(NOW, "127.0.0.1:" + server.port(), service, target, body);
    }

    public HttpResponse<String> signed(TestSigner signer, String operation, String body) {
        return send(JSON, body, signature(signer, "dynamodb", "DynamoDB_20120810." + operation, body));
    }

    HttpResponse<String> unsigned(String operation, String body) {
        return send(JSON, body, Map.of("X-Amz-Target", "DynamoDB_20120810." + operation));
    }

    @Override
    public void close() {
        server.close();
    }
}
