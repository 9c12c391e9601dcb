package dev.tepui.storage.archive.objectstore.s3;

import dev.tepui.storage.SystemTest;
import dev.tepui.storage.archive.objectstore.ObjectStoreContract;
import dev.tepui.storage.archive.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the contract tests against MinIO, a real server that verifies signatures and implements the protocol's edge
 * cases.
 */
@SystemTest
class MinioStoreTest extends ObjectStoreContract {
    @TempDir
    private static Path directory;

    private static Minio minio;

    private S3Stores stores;

    @BeforeAll
    static void start() throws IOException {
        minio = Minio.start(Files.createDirectory(directory.resolve("data")));
        login("right", Minio.SECRET);
        login("wrong", "another-secret");
        try (S3Connection connection = new S3Connection(settings("right"), S3Connection.Timeouts.NORMAL)) {
            connection.client().createBucket(bucket -> bucket.bucket("backups"));
            connection.client().createBucket(bucket -> bucket.bucket("reports"));
        }
    }

    private static void login(String name, String secret) throws IOException {
        Path files = Files.createDirectory(directory.resolve(name));
        Files.writeString(files.resolve("accessKeyId"), Minio.KEY);
        Files.writeString(files.resolve("secretAccessKey"), secret);
    }

    /** Returns settings with a unique prefix. */
    private static S3Settings settings(String login) {
        return new S3Settings(
                "backups",
                UUID.randomUUID() + "/",
                minio.endpoint(),
                "us-east-1",
                true,
                null,
                directory.resolve(login));
    }

    @AfterAll
    static void stop() {
        if (minio != null) {
            minio.close();
        }
    }

    @BeforeEach
    void connect() {
        stores = new S3Stores(settings("right"));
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
    void shouldReportWrongCredentials() {
        try (S3Stores others = new S3Stores(settings("wrong"))) {
            assertFailure(
                    Kind.CREDENTIALS,
                    "correct them in their Secret",
                    () -> others.ofPool().put("a", text("x")));
        }
    }
}
