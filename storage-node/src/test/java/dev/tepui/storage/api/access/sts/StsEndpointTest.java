package dev.tepui.storage.api.access.sts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.access.CredentialEndpoint.Response;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StsEndpointTest {
    private static final long NOW = 1_800_000_000L;
    private static final String ROLE = "arn:aws:iam::000000000000:role/shop.orders";

    private AccessSettings settings;
    private TestIssuer issuer;
    private String token;
    private Account account = Account.OWNER;
    private long nowMillis = NOW * 1_000;
    private CompletableFuture<Boolean> review = CompletableFuture.completedFuture(true);
    private final List<String> reviewed = new ArrayList<>();
    private final StsEndpoint requests = new StsEndpoint(
            () -> settings,
            shown -> {
                reviewed.add(shown);
                return review;
            },
            () -> nowMillis,
            namespace -> account);

    @BeforeEach
    void trust() throws GeneralSecurityException {
        issuer = TestIssuer.withEllipticCurve("one");
        settings = new AccessSettings(
                Mode.REQUIRED,
                List.of(),
                List.of(new SessionKey(1, new byte[32])),
                List.of(TestIssuer.trusted(issuer)));
        token = issuer.token(TestIssuer.claims("shop", "orders", NOW + 600));
    }

    private Response ask(String form) {
        return requests.respond(
                        form.getBytes(StandardCharsets.UTF_8),
                        () -> new Caller(new Principal.Root("AKIA"), null, null, true),
                        null,
                        "request-1")
                .toCompletableFuture()
                .resultNow();
    }

    private Response container(String authorization) {
        return requests.respondToContainer(authorization).toCompletableFuture().resultNow();
    }

    private String login(String role, String more) {
        return "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=web&RoleArn="
                + URLEncoder.encode(role, StandardCharsets.UTF_8) + "&WebIdentityToken=" + token + more;
    }

    @Test
    void shouldGiveAServiceAccountCredentialsForAnHour() {
        Response response = ask(login(ROLE, "&DurationSeconds=43200"));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body())
                .startsWith("<AssumeRoleWithWebIdentityResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">")
                .contains("<Expiration>2027-01-15T09:00:00Z</Expiration>")
                .contains("<Arn>arn:aws:sts::000000000000:assumed-role/shop.orders/web</Arn>")
                .contains("<SubjectFromWebIdentityToken>system:serviceaccount:shop:orders<")
                .endsWith("<ResponseMetadata><RequestId>request-1</RequestId></ResponseMetadata>"
                        + "</AssumeRoleWithWebIdentityResponse>");
        assertThat(ask(login(TokenService.ANY_ROLE, "")).status()).isEqualTo(200);
    }

    @Test
    void shouldSelectTheAccountByTheRoleOrElseByTheNamespace() {
        account = new Account("111111111111");

        assertThat(ask(login(TokenService.ANY_ROLE, "")).principal().account()).isEqualTo(account);
        assertThat(container(token).principal().account()).isEqualTo(account);
        assertThat(ask(login("arn:aws:iam::111111111111:role/shop.orders", "")).body())
                .contains("arn:aws:sts::111111111111:assumed-role/shop.orders/web");
        assertThat(ask(login(ROLE, "")).principal().account()).isEqualTo(Account.OWNER);
        assertRejected(login("arn:aws:iam::222222222222:role/shop.orders", ""), 403, "AccessDenied", "");
    }

    @Test
    void shouldDenyTheRoleOfAnotherServiceAccount() {
        assertRejected(login("arn:aws:iam::000000000000:role/shop.admin", ""), 403, "AccessDenied", ROLE);
    }

    @Test
    void shouldExplainAnInvalidRequest() {
        String version = "&Version=2011-06-15";
        assertRejected("Action=GetSessionToken" + version, 400, "InvalidAction", "GetSessionToken");
        assertRejected("Action=GetCallerIdentity&Version=1", 400, "InvalidAction", "version 1");
        assertRejected("", 400, "ValidationError", "'action'");
        assertRejected("Action=AssumeRoleWithWebIdentity" + version, 400, "ValidationError", "'roleArn'");
        assertRejected(login(ROLE, "&RoleArn=other"), 400, "ValidationError", "more than once");
        assertRejected(login(ROLE, "&DurationSeconds=899"), 400, "ValidationError", "from 900 to 43200");
        assertRejected(login(ROLE, "&PolicyArns.member.1.arn=x"), 400, "ValidationError", "Managed policies");
        assertRejected(login(ROLE, "&Policy=" + "x".repeat(2_049)), 400, "PackedPolicyTooLarge", "2048");
        assertRejected(login(ROLE, "&Policy="), 400, "ValidationError", "'policy'");
        assertRejected(login(ROLE, "&Policy"), 400, "ValidationError", "'policy'");
        assertRejected(login(ROLE, "&Policy=+"), 400, "MalformedPolicyDocument", "");
        assertRejected(login(ROLE, "&Policy=x"), 400, "MalformedPolicyDocument", "");
        assertRejected(login(ROLE, "&Tags=x"), 400, "ValidationError", "Tags");
        assertRejected(login(ROLE, "&%zz=x"), 400, "ValidationError", "form-encoded");
        assertRejected("Action=%3Cx%3E%01" + version, 400, "InvalidAction", "&lt;x&gt;?");
    }

    @Test
    void shouldRequestARetryWhileThePoolHasNoKeys() {
        settings = AccessSettings.OPEN;

        assertRejected(login(ROLE, ""), 400, "IDPCommunicationError", "retry later");
    }

    @Test
    void shouldReturnTheCallerIdentity() {
        String form = "Action=GetCallerIdentity&Version=2011-06-15";

        assertThat(ask(form).body())
                .contains("<Arn>arn:aws:iam::000000000000:root</Arn>")
                .contains("<Account>000000000000</Account>");
        Response rejected = requests.respond(
                        form.getBytes(StandardCharsets.UTF_8),
                        () -> {
                            throw ApiError.accessDenied("x", "y", "z", "");
                        },
                        null,
                        "request-1")
                .toCompletableFuture()
                .resultNow();

        assertThat(rejected.status()).isEqualTo(403);
        assertThat(rejected.body()).contains("<Code>AccessDenied</Code>");
    }

    @Test
    void shouldRespondToContainersInTheirFormat() {
        JsonObject credentials = new JsonObject(container(token).body());

        assertThat(credentials.fieldNames()).containsExactly("AccessKeyId", "SecretAccessKey", "Token", "Expiration");
        assertThat(container("Bearer " + token).status()).isEqualTo(200);
        assertThat(container("x").body()).contains("InvalidIdentityToken");
        assertThat(container(null).status()).isEqualTo(400);
    }

    @Test
    void shouldNotEchoTokensInResponses() throws GeneralSecurityException {
        String expired = issuer.token(TestIssuer.claims("shop", "orders", NOW - 1));

        assertThat(container(expired).toString()).doesNotContain(expired);
        assertThat(container(expired).body()).doesNotContain(expired);
        assertThat(ask(login(ROLE, "")).toString()).doesNotContain("SecretAccessKey");
    }

    private void reviewFromNowOn(CompletableFuture<Boolean> result) {
        review = result;
        nowMillis += TokenRevocations.REUSE_MILLIS;
    }

    @Test
    void shouldRejectATokenThatKubernetesHasRevoked() {
        assertThat(ask(login(ROLE, "%0A")).status()).isEqualTo(200);

        reviewFromNowOn(CompletableFuture.completedFuture(false));

        assertRejected(login(ROLE, ""), 400, "InvalidIdentityToken", "has been deleted");
        assertThat(container(token).body()).contains("has been deleted").doesNotContain("SecretAccessKey");
        assertThat(reviewed).containsExactly(token, token);
    }

    @Test
    void shouldAcceptOnlyTokensNotKnownAsRevokedWhileKubernetesIsUnavailable() throws GeneralSecurityException {
        reviewFromNowOn(CompletableFuture.completedFuture(false));
        container(token);

        reviewFromNowOn(CompletableFuture.failedFuture(new IllegalStateException("connection refused")));

        assertThat(container(issuer.token(TestIssuer.claims("shop", "web", NOW + 600)))
                        .status())
                .isEqualTo(200);
        assertThat(container(token).status()).isEqualTo(400);
        assertThat(container(token + "==").status()).as("another spelling").isEqualTo(400);
    }

    @Test
    void shouldReviewATokenOnceForConcurrentLoginsAndAForgedOneNever() {
        reviewFromNowOn(new CompletableFuture<>());
        List<CompletionStage<Response>> logins =
                List.of(requests.respondToContainer(token), requests.respondToContainer(token));
        assertThat(container(token.substring(0, token.lastIndexOf('.') + 1)).status())
                .isEqualTo(400);

        review.complete(true);

        assertThat(logins)
                .allMatch(login -> login.toCompletableFuture().resultNow().status() == 200);
        assertThat(reviewed).hasSize(1);
    }

    private void assertRejected(String form, int status, String code, String text) {
        Response response = ask(form);
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body()).contains("<Code>" + code + "</Code>").contains(text);
        assertThat(response.result()).isEqualTo(code);
    }
}
