package dev.tepui.storage.feature.dax.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.Authorization;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.access.Sessions;
import dev.tepui.storage.api.access.SignatureAuthentication;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Scope;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.api.http.TestLog;
import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DaxAuthenticationTest {
    private static final String KEY = "AKIDEXAMPLE";
    private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
    private static final String TOKEN = "token";
    private static final Instant SIGNED = Instant.parse("2026-12-24T05:00:00Z");
    private static final Principal.ServiceAccount ORDERS =
            new Principal.ServiceAccount("shop", "orders", "pod", "ASIA", null);

    private Instant now = SIGNED;
    private AccessSettings settings = settings(Mode.REQUIRED, new StaticKey(KEY, SECRET, null, null));
    private final RecentDenials rejections = new RecentDenials(() -> now.toEpochMilli());
    private final TestLog log = new TestLog();
    private final DaxAuthentication connection = new DaxAuthentication(
            new AccessGate(
                    new AccessGate.Parts(
                            () -> settings,
                            new SignatureAuthentication(() -> settings, this::session, () -> now.toEpochMilli()),
                            Authorization.OPEN,
                            null,
                            () -> now.toEpochMilli()),
                    rejections,
                    new AuditLog(log, "us-east-1", () -> now.toEpochMilli())),
            new Caller(Principal.Anonymous.INSTANCE, null, "10.0.0.7", false));

    private static AccessSettings settings(Mode mode, StaticKey... keys) {
        return new AccessSettings(mode, List.of(keys), List.of(), List.of());
    }

    /** The session expires an hour after the signing time. */
    private Optional<Sessions.Session> session(String id, String token) {
        return token.equals(TOKEN)
                ? Optional.of(new Sessions.Session(
                        SECRET, ORDERS, SIGNED.plus(Duration.ofHours(1)).toEpochMilli()))
                : Optional.empty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The authorization arguments of a client that signs for {@code host}. */
    private static List<Object> claim(String host, String service, String secret, String token) {
        String time = "20261224T050000Z";
        RequestHead head = new RequestHead("POST", "/").add("host", host).add("x-amz-date", time);
        Scope scope = new Scope("20261224", "eu-central-1", service);
        Signatures.Computed computed = new Signatures()
                .compute(
                        head,
                        new Signatures.Signed(List.of("host", "x-amz-date"), time, scope),
                        Signatures.hash(new byte[0]),
                        secret);
        return Arrays.asList(KEY, computed.signature(), bytes(computed.stringToSign()), token, null);
    }

    private Principal caller() {
        return connection.beginAccessCheck("GetItem").authenticate(new byte[0]).principal();
    }

    private ApiError.Type rejection() {
        try {
            throw new AssertionError("let in " + caller());
        } catch (ApiError rejected) {
            return rejected.type();
        }
    }

    @Test
    void shouldAuthenticateClients() {
        connection.claim(ClientSignature.ARGUMENTS);
        assertThat(caller()).isEqualTo(new Principal.Root(KEY));

        connection.claim(claim("dax.amazonaws.com", "dax", SECRET, null));
        assertThat(caller()).isEqualTo(new Principal.Root(KEY));

        connection.claim(claim("https://dax.amazonaws.com", "dax", SECRET, TOKEN));
        assertThat(caller()).isEqualTo(ORDERS);
    }

    @Test
    void shouldRejectFalseCredentials() {
        assertThat(rejection()).isEqualTo(ApiError.Type.MISSING_AUTHENTICATION_TOKEN);

        connection.claim(claim("dax.amazonaws.com", "dax", "wrong", null));
        assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);

        connection.claim(claim("dynamodb.us-east-1.amazonaws.com", "dax", SECRET, null));
        assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);

        connection.claim(claim("dax.amazonaws.com", "dynamodb", SECRET, null));
        assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);

        connection.claim(claim("dax.amazonaws.com", "dax", SECRET, "another token"));
        assertThat(rejection()).isEqualTo(ApiError.Type.UNRECOGNIZED_CLIENT);
    }

    /** The client had another identity before. */
    @Test
    void shouldUseTheLatestCredentials() {
        connection.claim(ClientSignature.ARGUMENTS);
        assertThat(caller()).isEqualTo(new Principal.Root(KEY));

        connection.claim(claim("dax.amazonaws.com", "dax", "wrong", null));
        assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);
    }

    /** Clients sign again only after minutes, and their clocks may be off by minutes. */
    @Test
    void shouldCheckTheSigningTimeOnArrival() {
        now = SIGNED.plusSeconds(890);
        connection.claim(ClientSignature.ARGUMENTS);
        for (int minute = 0; minute < 10; minute++) {
            assertThat(caller()).isEqualTo(new Principal.Root(KEY));
            now = now.plusSeconds(60);
        }

        connection.claim(ClientSignature.ARGUMENTS);
        assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);
    }

    @Test
    void shouldDenyAClientImmediatelyWhenItsKeyIsRevoked() {
        connection.claim(ClientSignature.ARGUMENTS);
        assertThat(caller()).isEqualTo(new Principal.Root(KEY));

        settings = settings(Mode.REQUIRED);
        assertThat(rejection()).isEqualTo(ApiError.Type.UNRECOGNIZED_CLIENT);

        settings = settings(Mode.REQUIRED, new StaticKey(KEY, SECRET, "shop", "orders"));
        assertThat(caller()).isInstanceOf(Principal.ServiceAccount.class);
    }

    @Test
    void shouldDenyAClientWithinAMinuteOfItsSessionExpiry() {
        connection.claim(claim("dax.amazonaws.com", "dax", SECRET, TOKEN));
        now = SIGNED.plusSeconds(3_599);
        assertThat(caller()).isEqualTo(ORDERS);

        now = now.plusSeconds(60);
        assertThat(rejection()).isEqualTo(ApiError.Type.EXPIRED_TOKEN);
    }

    @Test
    void shouldThrottleRepeatedFailures() {
        connection.claim(claim("dax.amazonaws.com", "dax", "wrong", null));
        for (int i = 0; i < 20; i++) {
            assertThat(rejection()).isEqualTo(ApiError.Type.INVALID_SIGNATURE);
        }

        assertThat(rejection()).isEqualTo(ApiError.Type.THROTTLING);
    }

    /** Regardless of its credentials, or without any. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "OBSERVE"})
    void shouldAllowEveryClientInOpenPools(Mode mode) {
        settings = settings(mode);
        assertThat(caller()).isEqualTo(Principal.Anonymous.INSTANCE);

        connection.claim(ClientSignature.ARGUMENTS);
        assertThat(caller()).isEqualTo(Principal.Anonymous.INSTANCE);

        assertThat(rejections.latest())
                .extracting(count -> count.rejection().reason())
                .containsExactlyInAnyOrder(
                        mode == Mode.NONE
                                ? new String[0]
                                : new String[] {"MissingAuthenticationTokenException", "UnrecognizedClientException"});
    }

    @Test
    void shouldRecordTheUserAgentInTheAuditLog() {
        connection.claim(ClientSignature.ARGUMENTS);
        settings = settings(Mode.REQUIRED);
        AccessGate.AccessCheck visit = connection.beginAccessCheck("GetItem");
        assertThatThrownBy(() -> visit.authenticate(new byte[0]))
                .isInstanceOfSatisfying(ApiError.class, rejected -> visit.audit(null, "REQUEST", rejected));

        JsonObject event = new JsonObject(log.taken().getFirst());
        assertThat(event.getString("userAgent")).isEqualTo(ClientSignature.CLIENT);
        assertThat(event.getString("eventName")).isEqualTo("GetItem");
        assertThat(event.getString("sourceIPAddress")).isEqualTo("10.0.0.7");
        assertThat(event.getString("errorCode")).isEqualTo("UnrecognizedClientException");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void shouldRejectAMalformedAuthorization(int wrong) {
        List<Object> arguments = Arrays.asList(ClientSignature.ARGUMENTS.toArray());
        arguments.set(wrong, wrong == 2 ? bytes("one line") : 5L);

        assertThatThrownBy(() -> connection.claim(arguments)).isInstanceOf(CborException.class);
    }
}
