package dev.tepui.storage.objectstore.gcs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.api.client.http.javanet.ConnectionFactory;
import dev.tepui.storage.objectstore.LockedStoreContract;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class GcsStoreTest extends LockedStoreContract {
    @TempDir
    private Path secret;

    private GcsServer server;
    private ObjectStores stores;

    @BeforeEach
    void start() throws IOException {
        server = new GcsServer("backups", "reports");
        stores = connect(null, Timeouts.NORMAL);
    }

    /** All requests go to the fake, whichever host they name. */
    private ObjectStores connect(Path credentialsOrNull, Timeouts timeouts) {
        ConnectionFactory transport = url -> (HttpURLConnection)
                URI.create(server.endpoint() + url.getFile()).toURL().openConnection();
        return new RemoteStores(
                new GcsAccount(null, credentialsOrNull, timeouts, transport), "backups", "shop/default/");
    }

    @AfterEach
    void stop() {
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
    void shouldRenewAnExpiredToken() throws IOException {
        stores.ofPool().put("a", text("first"));
        server.expireToken();

        stores.ofPool().put("a", text("second"));

        assertThat(read(stores.ofPool(), "a")).isEqualTo(text("second"));
    }

    @Test
    void shouldAcceptOnlyTheKeyOfAServiceAccount() throws IOException, NoSuchAlgorithmException {
        ObjectStore store = connect(secret, Timeouts.NORMAL).ofPool();
        assertFailure(Kind.CREDENTIALS, "must have the key key.json", () -> names(store, ""));
        Files.writeString(secret.resolve("key.json"), "{\"type\": \"external_account\"}");
        assertFailure(Kind.CREDENTIALS, "key.json of the Secret is malformed", () -> names(store, ""));

        writeKey();

        assertThat(names(store, "")).isEmpty();
    }

    private void writeKey() throws IOException, NoSuchAlgorithmException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(1_024);
        String key = Base64.getEncoder()
                .encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
        Files.writeString(
                secret.resolve("key.json"),
                JsonObject.of(
                                "type",
                                "service_account",
                                "client_id",
                                "1",
                                "client_email",
                                "tepui@example.iam.gserviceaccount.com",
                                "token_uri",
                                server.endpoint() + "/token",
                                "private_key_id",
                                "1",
                                "private_key",
                                "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n")
                        .encode());
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 503})
    void shouldRetryATransientFailure(int status) throws IOException {
        server.failWith(status);

        stores.ofPool().put("a", text("x"));

        assertThat(read(stores.ofPool(), "a")).isEqualTo(text("x"));
    }

    @ParameterizedTest
    @CsvSource({"403, DENIED, roles/storage.objectUser", "400, REJECTED, settings of the bucket"})
    void shouldGiveAdviceWhenTheStoreRejectsARequest(int status, Kind kind, String advice) {
        server.failWith(status);

        assertFailure(kind, advice, () -> stores.ofPool().put("a", text("x")));
    }

    @ParameterizedTest
    @CsvSource({
        "objectUnderActiveHold, Object 'a' is on hold",
        "forbidden, Object 'a' is subject to bucket's retention policy and cannot be deleted or overwritten"
    })
    void shouldRecognizeEveryFormOfALock(String reason, String message) {
        stores.ofPool().put("a", text("x"));
        server.lock(reason, message);

        assertThat(stores.ofPool().tryDelete("a")).isFalse();
    }

    @Test
    void shouldNotTakeDeniedAccessForALock() {
        stores.ofPool().put("a", text("x"));
        server.lock("forbidden", "The caller does not have storage.objects.delete access");

        assertFailure(Kind.DENIED, "objectUser", () -> stores.ofPool().putOnce("a", text("x")));
    }

    @Test
    void shouldResumeADownloadOfTheSameVersion() throws IOException {
        byte[] content = new byte[5_000];
        new Random(1).nextBytes(content);
        stores.ofPool().put("a", content);
        server.failWith(GcsServer.BREAK, GcsServer.BREAK);
        assertThat(read(stores.ofPool(), "a")).isEqualTo(content);

        server.failWith(GcsServer.BREAK);
        try (InputStream reading = stores.ofPool().get("a")) {
            stores.ofPool().put("a", content);

            assertFailure(Kind.UNAVAILABLE, "replaced while it was read", reading::readAllBytes);
        }
    }

    /** The upload is too large for any buffer. */
    @Test
    void shouldTimeOut() throws IOException, NoSuchAlgorithmException {
        Duration brief = Duration.ofMillis(200);
        writeKey();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            URI endpoint = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            GcsAccount account = new GcsAccount(endpoint, secret, new Timeouts(brief, brief, brief, brief));
            ObjectStore hanging = new RemoteStores(account, "backups", "").ofPool();

            assertFailure(Kind.UNAVAILABLE, "does not respond in time", () -> hanging.put("a", new byte[16 << 20]));
        }
    }
}
