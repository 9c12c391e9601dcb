package dev.tepui.storage.objectstore.s3;

import dev.tepui.storage.objectstore.ObjectStoreContract;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.RemoteStores;
import dev.tepui.storage.objectstore.remote.ServerProcess;
import dev.tepui.storage.objectstore.remote.Timeouts;
import dev.tepui.testing.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the contract tests against a real server, which verifies signatures and implements the protocol's edge cases.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealS3Contract extends ObjectStoreContract {
    static final String KEY = "tepui-tests";
    static final String SECRET = "tepui-tests-secret";

    private final int port = Ports.allocate();
    private Path secrets;
    private ServerProcess server;
    private ObjectStores stores;

    /** Starts a server on the loopback interface that accepts {@link #KEY}. */
    abstract ServerProcess start(Path directory, int port) throws IOException;

    @BeforeAll
    void startServer(@TempDir Path directory) throws IOException {
        secrets = Files.createDirectory(directory.resolve("secrets"));
        server = start(directory, port);
        try (S3Account account = account(SECRET)) {
            for (String name : List.of("backups", "reports")) {
                server.awaitSuccess(() -> account.client().createBucket(bucket -> bucket.bucket(name)));
            }
        }
    }

    private S3Account account(String secret) throws IOException {
        Path files = Files.createDirectories(secrets.resolve(secret));
        Files.writeString(files.resolve("accessKeyId"), KEY);
        Files.writeString(files.resolve("secretAccessKey"), secret);
        URI endpoint = URI.create("http://127.0.0.1:" + port);
        return new S3Account(new S3Settings(endpoint, "us-east-1", true, null, files), Timeouts.NORMAL);
    }

    @AfterAll
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        stores = new RemoteStores(account(SECRET), "backups", UUID.randomUUID() + "/");
    }

    @AfterEach
    void disconnect() {
        stores.close();
    }

    @Override
    protected ObjectStores stores() {
        return stores;
    }

    @Test
    void shouldReportWrongCredentials() throws IOException {
        try (ObjectStores others = new RemoteStores(account("another-secret"), "backups", "")) {
            assertFailure(
                    Kind.CREDENTIALS,
                    "correct them in their Secret",
                    () -> others.ofPool().put("a", text("x")));
        }
    }
}
