package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.AccessSettings.StaticKey;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.Type;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks requests that botocore has signed; see signatures/sign.py beside them. */
class SignatureAuthenticationTest {
    private static final String KEY = "AKIDEXAMPLE";
    private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
    private static final String TOKEN = "c2Vzc2lvbg==/example+token";
    private static final long NOW = Instant.parse("2015-08-30T12:36:00Z").toEpochMilli();
    private static final Principal.ServiceAccount ORDERS =
            new Principal.ServiceAccount("shop", "orders", "pod", KEY, null);

    private static final AccessSettings SETTINGS =
            new AccessSettings(Mode.REQUIRED, List.of(new StaticKey(KEY, SECRET, null, null)), List.of(), List.of());

    /** A request as it is sent. */
    private record Case(
            String name, String service, String method, String target, List<String[]> headers, byte[] body) {
        private static Case of(JsonObject json) {
            List<String[]> headers = json.getJsonArray("headers").stream()
                    .map(JsonArray.class::cast)
                    .map(header -> new String[] {header.getString(0), header.getString(1)})
                    .toList();
            return new Case(
                    json.getString("name"),
                    json.getString("service"),
                    json.getString("method"),
                    json.getString("target"),
                    headers,
                    HexFormat.of().parseHex(json.getString("body")));
        }

        Case with(String otherMethod, String otherTarget, byte[] otherBody) {
            return new Case(name, service, otherMethod, otherTarget, headers, otherBody);
        }

        /** A copy with one header value replaced. */
        Case with(int changed, String value) {
            List<String[]> others = new ArrayList<>(headers);
            others.set(changed, new String[] {headers.get(changed)[0], value});
            return new Case(name, service, method, target, others, body);
        }

        Case with(String header, String value) {
            List<String[]> more = new ArrayList<>(headers);
            more.add(new String[] {header, value});
            return new Case(name, service, method, target, more, body);
        }

        boolean signs(String header) {
            return headers.stream()
                    .filter(one -> one[0].equals("Authorization"))
                    .anyMatch(one ->
                            one[1].matches(".*SignedHeaders=([^,]*;)?" + header.toLowerCase(Locale.ROOT) + "[;,].*"));
        }

        boolean hasToken() {
            return headers.stream().anyMatch(header -> header[1].equals(TOKEN));
        }

        Principal sender() {
            return sender(authentication(() -> SETTINGS));
        }

        Principal sender(SignatureAuthentication authentication) {
            RequestHead head = new RequestHead(method, target);
            headers.forEach(header -> head.add(header[0], header[1]));
            return authentication.begin(head, service).verify(body);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static SignatureAuthentication authentication(Supplier<AccessSettings> settings) {
        Sessions sessions = (id, token) -> id.equals(KEY) && token.equals(TOKEN)
                ? Optional.of(new Sessions.Session(SECRET, ORDERS, NOW + 1))
                : Optional.empty();
        return new SignatureAuthentication(settings, sessions, () -> NOW);
    }

    private static List<Case> cases() throws IOException {
        try (InputStream in = SignatureAuthenticationTest.class.getResourceAsStream("/signatures/cases.json")) {
            return new JsonArray(Buffer.buffer(in.readAllBytes()))
                    .stream().map(JsonObject.class::cast).map(Case::of).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldIdentifyTheSigner(Case signed) {
        assertThat(signed.sender()).isEqualTo(signed.hasToken() ? ORDERS : new Principal.Root(KEY));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldRejectAModifiedRequest(Case signed) {
        List<Case> changed = new ArrayList<>(List.of(
                signed.with("PUT", signed.target(), signed.body()),
                signed.with(signed.method(), "/x" + signed.target(), signed.body()),
                signed.with(
                        signed.method(),
                        signed.target() + (signed.target().contains("?") ? "&x" : "?x"),
                        signed.body()),
                signed.with(signed.method(), signed.target(), changed(signed.body()))));
        for (int i = 0; i < signed.headers().size(); i++) {
            String[] header = signed.headers().get(i);
            if (signed.signs(header[0]) && !header[0].equals("X-Amz-Security-Token")) {
                changed.add(signed.with(i, header[0].equals("X-Amz-Date") ? "20150830T123601Z" : header[1] + "x"));
            }
        }
        SignatureAuthentication knowingSigner = authentication(() -> SETTINGS);
        assertThat(signed.sender(knowingSigner)).isEqualTo(signed.sender(knowingSigner));
        assertThat(changed)
                .allSatisfy(one ->
                        assertThatThrownBy(() -> one.sender(knowingSigner)).isInstanceOf(ApiError.class));
        assertThat(changed)
                .hasSizeGreaterThan(5)
                .allSatisfy(one -> assertThatThrownBy(one::sender)
                        .isInstanceOfSatisfying(
                                ApiError.class,
                                rejected -> assertThat(rejected.type()).isEqualTo(Type.INVALID_SIGNATURE)));
    }

    @Test
    void shouldRejectAKnownSignerOnceItsKeyIsRevoked() throws IOException {
        AtomicReference<AccessSettings> settings = new AtomicReference<>(SETTINGS);
        SignatureAuthentication authentication = authentication(settings::get);
        Case signed = named("post-vanilla");
        assertThat(signed.sender(authentication)).isEqualTo(new Principal.Root(KEY));

        settings.set(new AccessSettings(Mode.REQUIRED, List.of(), List.of(), List.of()));

        assertThatThrownBy(() -> signed.sender(authentication))
                .isInstanceOfSatisfying(
                        ApiError.class, rejected -> assertThat(rejected.type()).isEqualTo(Type.UNRECOGNIZED_CLIENT));
    }

    private static byte[] changed(byte[] body) {
        byte[] other = body.length == 0 ? new byte[1] : body.clone();
        other[other.length - 1]++;
        return other;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldIgnoreUnsignedHeaders(Case signed) {
        assertThat(signed.with("X-Forwarded-For", "10.0.0.1").sender()).isEqualTo(signed.sender());
    }

    /** Clients differ in how they separate the parameters. */
    @Test
    void shouldParseParametersWithAnySeparator() throws IOException {
        Case signed = cases().get(0);
        int last = signed.headers().size() - 1;
        String header = signed.headers().get(last)[1];

        assertThat(signed.with(last, header.replace(", ", ",")).sender()).isEqualTo(signed.sender());
        assertThat(signed.with(last, header.replace(", ", " ,  ")).sender()).isEqualTo(signed.sender());
    }

    private static final String DATE = "20150830T123600Z";
    private static final String SCOPE = "20150830/us-east-1/dynamodb/aws4_request";

    /** An Authorization header with the values under test. */
    private static String header(String credential, String signedHeaders) {
        return "AWS4-HMAC-SHA256 Credential=" + credential + ", SignedHeaders=" + signedHeaders + ", Signature=b";
    }

    private static final String GOOD = header(KEY + "/" + SCOPE, "host;x-amz-date");

    private static Stream<Arguments> errorsOfForm() {
        return Stream.of(
                arguments(null, DATE, Type.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token"),
                arguments("AWS3 x", DATE, Type.MISSING_AUTHENTICATION_TOKEN, "Request is missing Authentication Token"),
                arguments(
                        "AWS4-HMAC-SHA256 Signature=b",
                        null,
                        Type.INCOMPLETE_SIGNATURE,
                        "Authorization header requires 'Credential' parameter. Authorization header requires"
                                + " 'SignedHeaders' parameter. Authorization header requires existence of either a"
                                + " 'X-Amz-Date' or a 'Date' header. Authorization=AWS4-HMAC-SHA256 Signature=b"),
                arguments(
                        "AWS4-",
                        DATE,
                        Type.INCOMPLETE_SIGNATURE,
                        "Authorization header requires 'Credential' parameter. Authorization header requires"
                                + " 'Signature' parameter. Authorization header requires 'SignedHeaders' parameter."
                                + " Authorization=AWS4-"),
                arguments(
                        GOOD,
                        "201",
                        Type.INCOMPLETE_SIGNATURE,
                        "Date must be in ISO-8601 'basic format'. Got '201'. See"
                                + " http://en.wikipedia.org/wiki/ISO_8601"),
                arguments(
                        GOOD,
                        "20151330T123600Z",
                        Type.INCOMPLETE_SIGNATURE,
                        "Date must be in ISO-8601 'basic format'. Got '20151330T123600Z'. See"
                                + " http://en.wikipedia.org/wiki/ISO_8601"),
                arguments(
                        GOOD,
                        "20150830T122059Z",
                        Type.INVALID_SIGNATURE,
                        "Signature expired: 20150830T122059Z is now earlier than 20150830T122100Z"
                                + " (20150830T123600Z - 15 min.)"),
                arguments(
                        GOOD,
                        "20150830T125101Z",
                        Type.INVALID_SIGNATURE,
                        "Signature not yet current: 20150830T125101Z is still later than 20150830T125100Z"
                                + " (20150830T123600Z + 15 min.)"));
    }

    private static Stream<Arguments> errorsOfContent() {
        return Stream.of(
                arguments(
                        header("a", "x-amz-date"),
                        DATE,
                        Type.INVALID_SIGNATURE,
                        "'Host' must be a 'SignedHeader' in the AWS Authorization."),
                arguments(
                        header("a", "host").replace("SHA256", "SHA25"),
                        DATE,
                        Type.INCOMPLETE_SIGNATURE,
                        "Unsupported AWS 'algorithm': 'AWS4-HMAC-SHA25' (only AWS4-HMAC-SHA256 for now). "),
                arguments(
                        header("a/b/c/d", "host"),
                        DATE,
                        Type.INCOMPLETE_SIGNATURE,
                        "Credential must have exactly 5 slash-delimited elements, e.g."
                                + " keyid/date/region/service/term, got 'a/b/c/d'"),
                arguments(
                        header("a/b//d/e", "host"),
                        DATE,
                        Type.INVALID_SIGNATURE,
                        "Credential should be scoped to a valid region, not ''. Credential should be scoped to correct"
                                + " service: 'dynamodb'. Credential should be scoped with a valid terminator:"
                                + " 'aws4_request', not 'e'. Date in Credential scope does not match YYYYMMDD from"
                                + " ISO-8601 version of date from HTTP: 'b' != '20150830', from '20150830T123600Z'. "),
                arguments(
                        header("a/20150830/" + "x".repeat(129) + "/dynamodb/aws4_request", "host"),
                        DATE,
                        Type.INVALID_SIGNATURE,
                        "Credential should be scoped to a valid region, not '" + "x".repeat(129) + "'. "),
                arguments(
                        header("AKIDOTHER/" + SCOPE, "host"),
                        DATE,
                        Type.UNRECOGNIZED_CLIENT,
                        "The security token included in the request is invalid."),
                arguments(GOOD, DATE, Type.INVALID_SIGNATURE, """
                        The request signature we calculated does not match the signature you provided. Check your AWS \
                        Secret Access Key and signing method. Consult the service documentation for details.

                        The Canonical String for this request should have been
                        'POST
                        /

                        host:pool
                        x-amz-date:20150830T123600Z

                        host;x-amz-date
                        e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'

                        The String-to-Sign should have been
                        'AWS4-HMAC-SHA256
                        20150830T123600Z
                        20150830/us-east-1/dynamodb/aws4_request
                        5d3371100f1b1720d8fe6d681615d76513f99840d13eea3812ea2a75d8f0287b'
                        """));
    }

    @ParameterizedTest
    @MethodSource({"errorsOfForm", "errorsOfContent"})
    void shouldUseTheErrorMessagesOfDynamoDb(String authorization, String date, Type type, String message) {
        List<String[]> headers = new ArrayList<>(List.<String[]>of(new String[] {"Host", "pool"}));
        if (authorization != null) {
            headers.add(new String[] {"Authorization", authorization});
        }
        if (date != null) {
            headers.add(new String[] {"X-Amz-Date", date});
        }

        assertRejected(new Case("", "dynamodb", "POST", "/", headers, new byte[0]), type, message);
    }

    private static void assertRejected(Case request, Type type, String message) {
        assertThatThrownBy(request::sender).isInstanceOfSatisfying(ApiError.class, rejected -> {
            assertThat(rejected.getMessage()).isEqualTo(message);
            assertThat(rejected.type()).isEqualTo(type);
        });
    }

    private static Case named(String name) throws IOException {
        return cases().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldRejectAmbiguousRequests() throws IOException {
        Case signed = named("dynamodb");

        assertRejected(
                signed.with(signed.method(), "/?X-Amz-Algorithm=AWS4-HMAC-SHA256", signed.body()),
                Type.INVALID_SIGNATURE,
                "Found both 'X-Amz-Algorithm' as a query-string param and 'Authorization' as HTTP header.");
        assertRejected(
                signed.with("authorization", "AWS4-HMAC-SHA256 x"),
                Type.INVALID_SIGNATURE,
                "The header 'authorization' must not appear more than once.");
        assertRejected(
                signed.with("x-amz-target", "DynamoDB_20120810.DeleteTable"),
                Type.INVALID_SIGNATURE,
                "The header 'x-amz-target' must not appear more than once.");
    }

    /** Otherwise an eavesdropper could replay a DescribeTable request as DeleteTable. */
    @Test
    void shouldRejectAnOperationThatIsNotSigned() throws IOException {
        assertRejected(
                named("post-vanilla").with("X-Amz-Target", "DynamoDB_20120810.DeleteTable"),
                Type.INVALID_SIGNATURE,
                "'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization."
                        + " A client that does not sign it must connect with TLS.");
    }

    @Test
    void shouldRejectBodiesThatAreNotHashed() throws IOException {
        assertRejected(
                named("post-vanilla").with("X-Amz-Content-SHA256", "UNSIGNED-PAYLOAD"),
                Type.INVALID_SIGNATURE,
                "The header 'x-amz-content-sha256' must be the SHA-256 of the body, not 'UNSIGNED-PAYLOAD'.");
    }

    /** A static key of the pool has no session, so the token cannot belong to it. */
    @Test
    void shouldRejectATokenOfAnotherKey() throws IOException {
        assertRejected(
                named("post-vanilla").with("X-Amz-Security-Token", "foreign"),
                Type.UNRECOGNIZED_CLIENT,
                "The security token included in the request is invalid");
    }

    /** Also when the client and the pool are on different dates. */
    @ParameterizedTest
    @ValueSource(strings = {"2026-12-23T23:45:01Z", "2026-12-24T00:14:59Z"})
    void shouldTolerateClockSkew(Instant signedAt) {
        Instant now = Instant.parse("2026-12-24T00:00:00Z");
        RequestHead head = new RequestHead("POST", "/").add("Host", "pool");
        new TestSigner(KEY, SECRET, null)
                .headers(signedAt, "pool", "dynamodb", null, "")
                .forEach(head::add);

        Principal sender = new SignatureAuthentication(() -> SETTINGS, Sessions.NONE, now::toEpochMilli)
                .begin(head, "dynamodb")
                .verify(new byte[0]);
        assertThat(sender).isEqualTo(new Principal.Root(KEY));
    }

    @Test
    void shouldRejectAnExpiredSession() throws IOException {
        Case signed = named("get-vanilla-with-session-token");
        RequestHead head = new RequestHead(signed.method(), signed.target());
        signed.headers().forEach(header -> head.add(header[0], header[1]));
        SignatureAuthentication requests = new SignatureAuthentication(
                () -> SETTINGS, (id, token) -> Optional.of(new Sessions.Session(SECRET, ORDERS, NOW)), () -> NOW);

        assertThatThrownBy(() -> requests.begin(head, signed.service()))
                .isInstanceOfSatisfying(
                        ApiError.class, rejected -> assertThat(rejected.type()).isEqualTo(Type.EXPIRED_TOKEN))
                .hasMessage("The security token included in the request is expired");
    }
}
