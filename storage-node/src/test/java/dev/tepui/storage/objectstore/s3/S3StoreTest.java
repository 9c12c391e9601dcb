package dev.tepui.storage.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.net.httpserver.HttpExchange;
import dev.tepui.storage.objectstore.LockedStoreContract;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class S3StoreTest extends LockedStoreContract {
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofMillis(500), Duration.ofMillis(300), Duration.ofMillis(600), Duration.ofSeconds(1));

    @TempDir
    private Path secret;

    private S3Server server;
    private ObjectStores stores;

    @BeforeEach
    void start() throws IOException {
        server = new S3Server("backups", "reports", "acme.backups.2026");
        login(S3Server.KEY);
        stores = connect(server.endpoint(), Timeouts.NORMAL);
    }

    private void login(String key) throws IOException {
        Files.writeString(secret.resolve("accessKeyId"), key + "\n");
        Files.writeString(secret.resolve("secretAccessKey"), "secret\n");
    }

    private ObjectStores connect(URI endpoint, Timeouts timeouts) {
        S3Settings settings = new S3Settings(endpoint, "us-east-1", true, null, secret);
        return new RemoteStores(new S3Account(settings, timeouts), "backups", "shop/default/");
    }

    private ObjectStores connectAsPod() {
        S3Settings settings = new S3Settings(server.endpoint(), "eu-central-1", true, null, null);
        return new RemoteStores(new S3Account(settings, Timeouts.NORMAL), "backups", "");
    }

    @AfterEach
    void stop() {
        stores.close();
        server.close();
    }

    @Override
    protected ObjectStores stores() {
        return stores;
    }

    @Override
    protected void lock() {
        server.lock();
    }

    @Override
    protected void loseNextResponse() {
        server.loseNextResponse();
    }

    @Test
    void shouldStayWithinItsPrefix() {
        server.bucket("backups").put("shop/default-2/a", text("x"));
        stores.ofPool().put("a", text("x"));

        assertThat(names(stores.ofPool(), "")).containsExactly("a");
        assertThat(server.bucket("backups").keySet()).containsExactly("shop/default-2/a", "shop/default/a");
    }

    @Test
    void shouldListAKeyThatXmlCannotRepresent() {
        server.bucket("backups").put("shop/default/a\u0001 +b", text("x"));

        assertThat(names(stores.ofPool(), "")).containsExactly("a\u0001 +b");
    }

    @Test
    void shouldReadAnObjectWithoutAContentLength() throws IOException {
        server.failWith(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text("decompressed"));
            return true;
        });

        try (InputStream content = stores.ofPool().get("a")) {
            assertThat(content).hasContent("decompressed");
        }
    }

    @Test
    void shouldNameAnArchivedObjectAsTheCause() {
        server.failWith(exchange -> S3Server.reject(exchange, 403, "InvalidObjectState"));

        assertFailure(Kind.DENIED, "Glacier", () -> stores.ofPool().get("a"));
    }

    @Test
    void shouldNameADeniedWebIdentityAsTheCause() throws IOException {
        Map<String, String> pod = Map.of(
                "aws.webIdentityTokenFile",
                Files.writeString(secret.resolve("token"), "token").toString(),
                "aws.roleArn",
                "arn:aws:iam::000000000000:role/backups",
                "aws.endpointUrlSts",
                server.endpoint().toString());
        server.failWith(exchange -> S3Server.reject(exchange, 403, "AccessDenied"));
        pod.forEach(System::setProperty);
        try (ObjectStores ofRole = connectAsPod()) {
            assertFailure(Kind.CREDENTIALS, "trust policy", () -> names(ofRole.ofPool(), ""));
        } finally {
            pod.keySet().forEach(System::clearProperty);
        }
    }

    /** Secrets are replaced while a node runs. */
    @Test
    void shouldReadChangedCredentials() throws IOException {
        login("unknown");
        assertFailure(Kind.CREDENTIALS, "correct them in their Secret", () -> names(stores.ofPool(), ""));
        login(S3Server.KEY);
        assertThat(names(stores.ofPool(), "")).isEmpty();
        Files.delete(secret.resolve("secretAccessKey"));
        assertFailure(Kind.CREDENTIALS, "must have the keys accessKeyId", () -> names(stores.ofPool(), ""));
    }

    /** As on AWS: the pod has a token, and the role's keys come from STS. */
    @Test
    void shouldAssumeTheRoleOfItsServiceAccount() throws IOException {
        Map<String, String> pod = Map.of(
                "aws.webIdentityTokenFile",
                Files.writeString(secret.resolve("token"), "token-of-the-pod").toString(),
                "aws.roleArn",
                "arn:aws:iam::000000000000:role/backups",
                "aws.endpointUrlSts",
                server.endpoint().toString());
        server.failWith(exchange -> exchange.getRequestMethod().equals("POST") && assumeRole(exchange));
        pod.forEach(System::setProperty);
        try (ObjectStores ofRole = connectAsPod()) {
            ofRole.ofPool().put("a", text("x"));
            assertThat(names(ofRole.ofPool(), "")).containsExactly("a");
        } finally {
            pod.keySet().forEach(System::clearProperty);
        }
    }

    /** The agent's credentials expire at once, so that each request needs the pod's current token. */
    @Test
    void shouldRenewTheCredentialsOfEksPodIdentity() throws IOException {
        Path token = Files.writeString(secret.resolve("token"), "first");
        Map<String, String> pod = Map.of(
                "aws.containerCredentialsFullUri",
                server.endpoint() + "/v1/credentials",
                "aws.containerAuthorizationTokenFile",
                token.toString());
        List<String> presented = new CopyOnWriteArrayList<>();
        server.failWith(
                exchange -> exchange.getRequestURI().getPath().equals("/v1/credentials") && issue(exchange, presented));
        pod.forEach(System::setProperty);
        try (ObjectStores ofPod = connectAsPod()) {
            ofPod.ofPool().put("a", text("x"));
            Files.writeString(token, "second");

            assertThat(names(ofPod.ofPool(), "")).containsExactly("a");
            assertThat(presented).startsWith("first").endsWith("second");
        } finally {
            pod.keySet().forEach(System::clearProperty);
        }
    }

    private static boolean issue(HttpExchange exchange, List<String> presented) throws IOException {
        presented.add(exchange.getRequestHeaders().getFirst("Authorization"));
        S3Server.respond(
                exchange, 200, text("""
                {"AccessKeyId": "%s", "SecretAccessKey": "secret", "Token": "session", "Expiration": "%s"}
                """.formatted(S3Server.KEY, Instant.now().plusSeconds(30))));
        return true;
    }

    private static boolean assumeRole(HttpExchange exchange) throws IOException {
        String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String key = request.contains("WebIdentityToken=token-of-the-pod") ? S3Server.KEY : "unknown";
        S3Server.respond(exchange, 200, text("""
                <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
                  <AssumeRoleWithWebIdentityResult><Credentials>
                    <AccessKeyId>%s</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                    <SessionToken>session</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>
                  </Credentials></AssumeRoleWithWebIdentityResult>
                </AssumeRoleWithWebIdentityResponse>""".formatted(key)));
        return true;
    }

    @Test
    void shouldReportMissingCredentials() {
        try (ObjectStores none = connectAsPod()) {
            assertFailure(Kind.CREDENTIALS, "credentialsSecretRef", () -> names(none.ofPool(), ""));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | AccessDenied                 | DENIED      | s3:PutObject
            403 | RequestTimeTooSkewed         | UNAVAILABLE | clock
            301 | PermanentRedirect            | DENIED      | in another region
            400 | InvalidBucketName            | NO_SUCH_BUCKET | bucket name is invalid
            400 | XMinioInvalidObjectName      | REJECTED    | choose another prefix
            400 | KeyTooLongError              | REJECTED    | choose another prefix
            400 | InvalidArgument              | REJECTED    | settings of the bucket
            507 | XMinioStorageFull            | FULL        | the store is full
            403 | QuotaExceeded                | FULL        | the store is full
            500 | InternalError                | UNAVAILABLE | cannot process the request now
            501 | NotImplemented               | UNAVAILABLE | NotImplemented it is
            """)
    void shouldGiveAdviceWhenTheStoreRejectsARequest(int status, String code, Kind kind, String advice) {
        server.failWith(exchange -> S3Server.reject(exchange, status, code));

        assertFailure(kind, advice, () -> stores.ofPool().put("a", text("x")));
        assertFailure(kind, "bucket backups (" + server.endpoint() + ")", () -> names(stores.ofPool(), ""));
    }

    @Test
    void shouldRetryWhenTheStoreIsBusy() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        server.failWith(exchange -> requests.incrementAndGet() % 2 == 1 && S3Server.reject(exchange, 503, "SlowDown"));

        stores.ofPool().put("a", text("x"));

        assertThat(read(stores.ofPool(), "a")).isEqualTo(text("x"));
        assertThat(requests).hasValue(4);
    }

    /** The server accepts connections but never responds, including during an upload too large for any buffer. */
    @Test
    void shouldTimeOut() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ObjectStores hanging = connect(URI.create("http://127.0.0.1:" + silent.getLocalPort()), SHORT)) {
            assertFailure(Kind.UNAVAILABLE, "does not respond in time", () -> names(hanging.ofPool(), ""));
            byte[] large = new byte[32 << 20];
            assertFailure(
                    Kind.UNAVAILABLE,
                    "does not respond in time",
                    () -> hanging.ofPool().put("a", large));
        }
    }

    @Test
    void shouldReportAnUnreachableStore() throws IOException {
        server.close();
        assertFailure(Kind.UNAVAILABLE, "is unreachable", () -> names(stores.ofPool(), ""));
    }

    @Test
    void shouldResumeADownloadAfterABrokenConnection() throws IOException {
        byte[] content = new byte[500_000];
        new Random(1).nextBytes(content);
        stores.ofPool().put("a", content);
        AtomicInteger breaks = new AtomicInteger(3);
        server.failWith(exchange -> breaks.getAndDecrement() > 0 && breakOff(exchange, content));

        assertThat(read(stores.ofPool(), "a")).isEqualTo(content);
    }

    /** Sends a thousand bytes of the rest. */
    private static boolean breakOff(HttpExchange exchange, byte[] content) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
        exchange.sendResponseHeaders(range == null ? 200 : 206, content.length - from);
        exchange.getResponseBody().write(content, from, 1_000);
        exchange.getResponseBody().flush();
        return true;
    }

    @Test
    void shouldNotMixTwoVersionsOfAnObject() throws IOException {
        byte[] content = new byte[5_000_000];
        stores.ofPool().put("a", content);
        AtomicInteger requests = new AtomicInteger();
        server.failWith(exchange -> {
            exchange.getResponseHeaders().set("ETag", "\"first\"");
            return requests.getAndIncrement() == 0 && breakOff(exchange, content);
        });

        try (InputStream reading = stores.ofPool().get("a")) {
            assertFailure(Kind.UNAVAILABLE, "replaced while it was read", reading::readAllBytes);
        }
    }

    @Test
    void shouldAbortADownloadThatMakesNoProgress() throws IOException {
        stores.ofPool().put("a", new byte[5_000]);
        server.failWith(exchange -> {
            exchange.sendResponseHeaders(200, 5_000);
            exchange.getResponseBody().flush();
            return true;
        });

        assertFailure(Kind.UNAVAILABLE, "interrupted after 0 of 5000", () -> read(stores.ofPool(), "a"));
    }

    /** S3 responds in either way, depending on the endpoint that received the request. */
    @ParameterizedTest
    @CsvSource({"301, PermanentRedirect", "400, AuthorizationHeaderMalformed"})
    void shouldUseABucketInAnotherRegion(int status, String code) throws IOException {
        server.failWith(exchange -> {
            boolean isMisdirected = exchange.getRequestURI().getPath().startsWith("/reports")
                    != exchange.getRequestHeaders().getFirst("Authorization").contains("/eu-west-1/s3/");
            exchange.getResponseHeaders().set("x-amz-bucket-region", "eu-west-1");
            return isMisdirected && S3Server.reject(exchange, status, code);
        });

        stores.bucket("reports").put("a", text("export"));
        stores.ofPool().put("a", text("backup"));

        assertThat(names(stores.bucket("reports"), "")).containsExactly("a");
        assertThat(read(stores.bucket("reports"), "a")).isEqualTo(text("export"));
        assertThat(read(stores.ofPool(), "a")).isEqualTo(text("backup"));
    }

    @Test
    void shouldUseABucketWhoseNameIsNotAHostName() {
        stores.bucket("acme.backups.2026").put("a", text("x"));

        assertThat(server.bucket("acme.backups.2026")).containsOnlyKeys("a");
    }

    /** As on Google Cloud Storage. */
    @Test
    void shouldDeleteAMissingObjectWhenTheStoreResponds404() {
        server.failWith(exchange -> S3Server.reject(exchange, 404, "NoSuchKey"));
        assertThatCode(() -> stores.ofPool().delete("a")).doesNotThrowAnyException();

        server.failWith(exchange -> S3Server.reject(exchange, 404, "NoSuchBucket"));
        assertFailure(Kind.NO_SUCH_BUCKET, "backups", () -> stores.ofPool().delete("a"));
    }
}
