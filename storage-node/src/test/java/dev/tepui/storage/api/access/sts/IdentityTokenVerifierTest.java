package dev.tepui.storage.api.access.sts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.access.sts.IdentityTokenVerifier.Bearer;
import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTokenVerifierTest {
    private static final long NOW = 1_800_000_000L;

    private static TestIssuer issuer;
    private static TestIssuer second;
    private static TestIssuer unknown;

    private AccessSettings settings = trusting(issuer, second);
    private final IdentityTokenVerifier tokens = new IdentityTokenVerifier(() -> settings, () -> NOW * 1_000);

    @BeforeAll
    static void makeKeys() throws GeneralSecurityException {
        issuer = TestIssuer.withRsa("one");
        second = TestIssuer.withEllipticCurve("two");
        unknown = TestIssuer.withEllipticCurve("two");
    }

    private static AccessSettings trusting(TestIssuer... issuers) {
        return new AccessSettings(Mode.REQUIRED, List.of(), List.of(), List.of(TestIssuer.trusted(issuers)));
    }

    private static JsonObject claims() {
        return TestIssuer.claims("shop", "orders", NOW + 600);
    }

    @ParameterizedTest
    @CsvSource({
        "shop, tepui.dev/default,      true",
        "shop, tepui.dev/default.shop, true",
        "bank, tepui.dev/default.shop, true",
        "bank, tepui.dev/default,      false",
        "shop, tepui.dev/default.bank, false",
        "shop, tepui.dev/other,        false"
    })
    void shouldAcceptOnlyTokensForTheServiceOfThisPool(String namespace, String audience, boolean isAccepted)
            throws GeneralSecurityException {
        var own = new AccessSettings.Issuer(
                TestIssuer.NAME,
                "tepui.dev/default.shop",
                TestIssuer.trusted(second).keys());
        settings = new AccessSettings(Mode.REQUIRED, List.of(), List.of(), List.of(own, TestIssuer.trusted(second)));

        String token =
                second.token(TestIssuer.claims(namespace, "orders", NOW + 600).put("aud", audience));

        assertThat(tokens.isValid(token)).isEqualTo(isAccepted);
    }

    @Test
    void shouldIdentifyTheServiceAccountOfAToken() throws GeneralSecurityException {
        Bearer bearer = new Bearer("shop", "orders", TestIssuer.NAME, TestIssuer.AUDIENCE);

        assertThat(tokens.check(issuer.token(claims()))).isEqualTo(bearer);
        assertThat(tokens.check(second.token(claims()))).isEqualTo(bearer);
        assertThat(tokens.check(second.token(claims().put("aud", TestIssuer.AUDIENCE))))
                .isEqualTo(bearer);
    }

    @ParameterizedTest
    @ValueSource(ints = {384, 521})
    void shouldAcceptEveryCurveThatKubernetesSignsWith(int bits) throws GeneralSecurityException {
        TestIssuer cluster = TestIssuer.withEllipticCurve("large", bits);
        settings = trusting(cluster);

        assertThat(tokens.check(cluster.token(claims())).serviceAccount()).isEqualTo("orders");
    }

    @Test
    void shouldNotAskForARetryWhenTheKeyIsUnsupported() throws GeneralSecurityException {
        TestIssuer weak = TestIssuer.withRsa("weak", 1_024);
        settings = trusting(weak);

        assertRejected(weak.token(claims()), Code.INVALID_IDENTITY_TOKEN, "not supported");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void shouldAcceptATokenThatEndsWithANewline(String end) throws GeneralSecurityException {
        assertThat(tokens.check(issuer.token(claims()) + end).serviceAccount()).isEqualTo("orders");
    }

    static Stream<Arguments> wrongClaims() {
        return Stream.of(
                wrong("of another pool", c -> c.put("aud", new JsonArray().add("other")), "audience"),
                wrong("for the API server", c -> c.put("aud", new JsonArray().add(TestIssuer.NAME)), "audience"),
                wrong("without audience", c -> c.remove("aud"), "audience"),
                wrong("of another issuer", c -> c.put("iss", "https://other"), "No OpenIDConnect provider"),
                wrong("without an end", c -> c.remove("exp"), "no expiration time"),
                wrong("of later", c -> c.put("nbf", NOW + 61), "not valid yet"),
                wrong("of a user", c -> c.put("sub", "jane"), "ServiceAccount"),
                wrong("of another namespace", c -> c.put("sub", "system:serviceaccount:x:orders"), "ServiceAccount"),
                wrong("without Kubernetes' claim", c -> c.remove("kubernetes.io"), "ServiceAccount"));
    }

    private static Arguments wrong(String what, Consumer<JsonObject> change, String text) {
        return Arguments.of(what, change, text);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongClaims")
    void shouldRejectATokenThatIsNotMeantForThePool(String what, Consumer<JsonObject> change, String text)
            throws GeneralSecurityException {
        JsonObject claims = claims();
        change.accept(claims);

        assertRejected(issuer.token(claims), Code.INVALID_IDENTITY_TOKEN, text);
    }

    @Test
    void shouldRejectAnExpiredToken() throws GeneralSecurityException {
        assertRejected(issuer.token(TestIssuer.claims("shop", "orders", NOW)), Code.EXPIRED_TOKEN, "Token expired");
    }

    @Test
    void shouldRejectATokenThatTheIssuerHasNotSigned() throws GeneralSecurityException {
        String good = issuer.token(claims());
        String[] parts = good.split("\\.");
        String others = TestIssuer.part(TestIssuer.claims("shop", "admin", NOW + 600));

        assertRejected(parts[0] + "." + others + "." + parts[2], Code.INVALID_IDENTITY_TOKEN, "signature");
        assertRejected(unknown.token(claims()), Code.INVALID_IDENTITY_TOKEN, "signature");
        assertRejected(parts[0] + "." + parts[1] + ".", Code.INVALID_IDENTITY_TOKEN, "signature");
        assertRejected("no token", Code.INVALID_IDENTITY_TOKEN, "not a valid JWT");
        assertRejected("a.b.c", Code.INVALID_IDENTITY_TOKEN, "not a valid JWT");
        assertRejected("x".repeat(20_001), Code.INVALID_IDENTITY_TOKEN, "not a valid JWT");
    }

    @Test
    void shouldNotLetATokenChooseTheAlgorithm() throws GeneralSecurityException {
        JsonObject none = new JsonObject().put("alg", "none").put("kid", "one");
        JsonObject hmac = new JsonObject().put("alg", "HS256").put("kid", "one");
        String signed = TestIssuer.part(hmac) + "." + TestIssuer.part(claims());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(issuer.publicKey(), "HmacSHA256"));
        String forged = Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(signed.getBytes()));

        assertRejected(issuer.token(none, claims()), Code.INVALID_IDENTITY_TOKEN, "signature");
        assertRejected(signed + "." + forged, Code.INVALID_IDENTITY_TOKEN, "signature");
        assertRejected(
                second.token(new JsonObject().put("alg", "ES256").put("kid", "one"), claims()),
                Code.INVALID_IDENTITY_TOKEN,
                "signature");
    }

    @Test
    void shouldRequestARetryUntilNewKeysArrive() throws GeneralSecurityException {
        TestIssuer next = TestIssuer.withEllipticCurve("three");
        String token = next.token(claims());

        assertRejected(token, Code.IDP_COMMUNICATION_ERROR, "retry later");
        settings = trusting(issuer, next);

        assertThat(tokens.check(token).serviceAccount()).isEqualTo("orders");
        assertRejected(second.token(claims()), Code.IDP_COMMUNICATION_ERROR, "retry later");
    }

    private void assertRejected(String token, Code code, String text) {
        assertThatThrownBy(() -> tokens.check(token))
                .isInstanceOfSatisfying(
                        StsException.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(code))
                .hasMessageContaining(text);
    }

    @Test
    void shouldRejectMalformedTokensAsInvalid() throws GeneralSecurityException {
        String good = issuer.token(claims());
        String[] parts = good.split("\\.");
        Base64.Encoder base64 = Base64.getUrlEncoder();

        assertRejected(good + "!", Code.INVALID_IDENTITY_TOKEN, "not a valid JWT");
        for (String json : List.of("", "null", "[]", "{", "{\"a\":".repeat(2_000))) {
            String part = base64.encodeToString(json.getBytes(StandardCharsets.UTF_8));
            assertRejected(part + "." + parts[1] + "." + parts[2], Code.INVALID_IDENTITY_TOKEN, "not a valid JWT");
            assertRejected(parts[0] + "." + part + "." + parts[2], Code.INVALID_IDENTITY_TOKEN, "");
        }
    }

    @Test
    void shouldKeepTheOtherKeysOfASetWithAnUnknownKeyType() throws GeneralSecurityException {
        JsonObject keySet = new JsonObject(TestIssuer.trusted(issuer).keys());
        keySet.getJsonArray("keys").add(new JsonObject().put("kty", "future").put("kid", "two"));
        AccessSettings.Issuer mixed = new AccessSettings.Issuer(TestIssuer.NAME, TestIssuer.AUDIENCE, keySet.encode());
        settings = new AccessSettings(Mode.REQUIRED, List.of(), List.of(), List.of(mixed));

        assertThat(tokens.check(issuer.token(claims())).serviceAccount()).isEqualTo("orders");
        assertRejected(second.token(claims()), Code.INVALID_IDENTITY_TOKEN, "not supported");
    }
}
