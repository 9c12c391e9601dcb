package dev.tepui.storage.objectstore.azure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreContract;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.ServerProcess;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Ports;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against Azurite, Microsoft's emulator. Workload identity needs a process, and is in {@code EgressTest}. */
@SystemTest
@IntegrationTest
class AzuriteStoreTest extends ObjectStoreContract {
    private static final String KEY = Base64.getEncoder().encodeToString(text("the key of the account"));
    private static final int PORT = Ports.allocate();

    @TempDir
    private static Path directory;

    private static ServerProcess azurite;

    private final String prefix = UUID.randomUUID() + "/";
    private final Path secret = directory.resolve(prefix);
    private final AzureAccount account = account(PORT, secret, Timeouts.NORMAL);
    private final ObjectStores stores = new RemoteStores(account, "backups", prefix);

    AzuriteStoreTest() throws IOException {
        Files.writeString(Files.createDirectories(secret).resolve("accountKey"), KEY + "\n");
    }

    private static AzureAccount account(int port, Path credentials, Timeouts timeouts) {
        return new AzureAccount("tepui", URI.create("http://127.0.0.1:" + port + "/tepui"), credentials, timeouts);
    }

    @BeforeAll
    static void start() throws IOException {
        Path program = Path.of("target/azurite/node_modules/.bin/azurite-blob").toAbsolutePath();
        TestEnvironment.requireInstalled("Azurite", Files.exists(program));
        azurite = new ServerProcess(
                List.of(
                        program.toString(),
                        "--blobPort=" + PORT,
                        "--inMemoryPersistence",
                        "--disableTelemetry",
                        "--silent"),
                Map.of("AZURITE_ACCOUNTS", "tepui:" + KEY),
                directory);
        Files.writeString(directory.resolve("accountKey"), KEY);
        AzureAccount owner = account(PORT, directory, Timeouts.NORMAL);
        for (String container : List.of("backups", "reports")) {
            azurite.awaitSuccess(() -> owner.client().createBlobContainerIfNotExists(container));
        }
    }

    @AfterAll
    static void stop() {
        if (azurite != null) {
            azurite.close();
        }
    }

    @Override
    protected ObjectStores stores() {
        return stores;
    }

    @Test
    void shouldListAllPages() {
        ObjectStore store = stores.ofPool();
        List<String> names = IntStream.rangeClosed(0, AzureContainer.PAGE_BLOBS)
                .mapToObj("%04d"::formatted)
                .toList();
        // A parallel stream would block the common pool, on which the JDK's HTTP client completes its requests.
        names.forEach(name -> store.put(name, new byte[0]));

        assertThat(names(store, "")).isEqualTo(names);
    }

    @Test
    void shouldNotMixTwoVersionsOfAnObject() throws IOException {
        stores.ofPool().put("a", new byte[3 << 20]);

        try (InputStream reading = stores.ofPool().get("a")) {
            stores.ofPool().put("a", new byte[4 << 20]);

            assertFailure(Kind.UNAVAILABLE, "replaced while it was read", reading::readAllBytes);
        }
    }

    @Test
    void shouldReadAChangedKey() throws IOException {
        Path key = secret.resolve("accountKey");
        Files.writeString(key, Base64.getEncoder().encodeToString(text("another key")));
        assertFailure(Kind.DENIED, "container backups", () -> names(stores.ofPool(), ""));
        Files.writeString(key, "not Base64!");
        assertFailure(Kind.CREDENTIALS, "accountKey of the Secret is malformed", () -> names(stores.ofPool(), ""));
        Files.delete(key);
        assertFailure(Kind.CREDENTIALS, "must have the key accountKey", () -> names(stores.ofPool(), ""));

        Files.writeString(key, KEY);

        assertThat(names(stores.ofPool(), "")).isEmpty();
    }

    @Test
    void shouldReportAMissingIdentity() {
        ObjectStores none = new RemoteStores(account(PORT, null, Timeouts.NORMAL), "backups", "");

        assertFailure(Kind.CREDENTIALS, "azure.workload.identity/client-id", () -> names(none.ofPool(), ""));
    }

    @Test
    void shouldNotListTheFolderMarkersOfBlobfuse() {
        stores.ofPool().put("checks", new byte[0]);
        account.client()
                .getBlobContainerClient("backups")
                .getBlobClient(prefix + "checks")
                .setMetadata(Map.of("hdi_isfolder", "true"));

        assertThat(names(stores.ofPool(), "")).isEmpty();
    }

    @Test
    void shouldTimeOut() throws IOException {
        Duration brief = Duration.ofMillis(300);
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Timeouts timeouts = new Timeouts(brief, brief, Duration.ofSeconds(1), Duration.ofSeconds(3));
            ObjectStore hanging =
                    new RemoteStores(account(silent.getLocalPort(), secret, timeouts), "backups", "").ofPool();

            assertFailure(Kind.UNAVAILABLE, "does not respond in time", () -> names(hanging, ""));
            assertFailure(Kind.UNAVAILABLE, "does not respond in time", () -> read(hanging, "a"));
            assertFailure(Kind.UNAVAILABLE, "does not respond in time", () -> hanging.put("a", new byte[16 << 20]));
        }
    }
}
