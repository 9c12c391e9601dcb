package dev.tepui.storage.objectstore.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreContract;
import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.process.SmallDisk;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class DirectoryStoreTest extends ObjectStoreContract {
    @TempDir
    private Path directory;

    private Path root;
    private ObjectStores stores;

    @BeforeEach
    void create() throws IOException {
        root = Files.createDirectory(directory.resolve("objects"));
        Files.writeString(directory.resolve("secret"), "secret");
        stores = new DirectoryStores(root, "backups/shop");
    }

    @Override
    protected ObjectStores stores() {
        return stores;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../secret", "../../../secret", "a/../../../../secret", "/secret", "a//b", "", ".", "a/", "a\0"})
    void shouldNotEscapeTheDirectory(String name) throws IOException {
        ObjectStore store = stores.ofPool();

        assertFailure(Kind.NO_SUCH_OBJECT, "has no object", () -> read(store, name));
        assertFailure(Kind.REJECTED, "choose another name", () -> store.put(name, text("changed")));
        store.delete(name);
        store.list(name, entry -> {
            throw new AssertionError(entry.name());
        });
        assertThat(directory.resolve("secret")).hasContent("secret");
    }

    @Test
    void shouldFollowNoLinks() throws IOException {
        Path bucket = Files.createDirectory(root.resolve("reports"));
        Files.createSymbolicLink(bucket.resolve("all"), directory);
        Files.createSymbolicLink(bucket.resolve("file"), directory.resolve("secret"));
        ObjectStore reports = stores.bucket("reports");

        assertThat(names(reports, "")).isEmpty();
        assertFailure(Kind.NO_SUCH_OBJECT, "all/secret", () -> read(reports, "all/secret"));
        assertFailure(Kind.NO_SUCH_OBJECT, "file", () -> read(reports, "file"));
        assertFailure(
                Kind.DENIED, "its path contains a symbolic link", () -> reports.put("all/secret", text("changed")));
        reports.delete("all/secret");
        reports.put("file", text("changed"));

        assertThat(directory.resolve("secret")).hasContent("secret");
        assertThat(read(reports, "file")).isEqualTo(text("changed"));
    }

    @Test
    void shouldIgnoreTemporaryFilesAndDeleteOldOnes() throws IOException {
        Path temporary = Files.createDirectory(root.resolve(".temporary"));
        Path old = Files.writeString(temporary.resolve("old"), "half");
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(2, ChronoUnit.DAYS)));
        Path written = Files.writeString(temporary.resolve("written"), "half");

        stores.ofPool().put("a", text("x"));

        assertThat(names(stores.ofPool(), "")).containsExactly("a");
        assertThat(old).doesNotExist();
        assertThat(written).exists();
        assertFailure(Kind.NO_SUCH_BUCKET, ".temporary", () -> stores.bucket(".temporary"));
        assertFailure(Kind.NO_SUCH_BUCKET, "..", () -> stores.bucket(".."));
    }

    @Test
    void shouldLeaveNoEmptyDirectories() throws IOException {
        stores.ofPool().put("a/b/c", text("x"));
        stores.ofPool().delete("a/b/c");

        try (Stream<Path> files = Files.list(root.resolve("backups/shop"))) {
            assertThat(files).isEmpty();
        }
    }

    /** If the volume is not mounted, files must not end up on the machine's own disk. */
    @Test
    void shouldNotCreateTheRootDirectory() {
        ObjectStore store = new DirectoryStores(directory.resolve("unmounted"), "backups").ofPool();

        assertFailure(Kind.NO_SUCH_BUCKET, "unmounted", () -> store.put("a", text("x")));
        assertFailure(Kind.NO_SUCH_BUCKET, "unmounted", () -> names(store, ""));
        assertThat(directory.resolve("unmounted")).doesNotExist();
    }

    @SystemTest
    @Test
    void shouldStoreNothingWhenTheDiskIsFull() throws IOException, InterruptedException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 1)) {
            ObjectStore store = new DirectoryStores(disk.root, "backups").ofPool();
            store.put("a", text("old"));

            assertFailure(Kind.FULL, "the volume is full", () -> store.put("a", new byte[2 << 20]));

            assertThat(read(store, "a")).isEqualTo(text("old"));
            store.put("b", new byte[900_000]);
            assertThat(names(store, "")).containsExactly("a", "b");
        }
    }

    @Test
    void shouldGiveAdviceWhenFilesCannotBeWritten() {
        assertThat(List.of(
                        FileErrorMapper.of("cannot write", new IOException("Disk quota exceeded")),
                        FileErrorMapper.of("cannot write", new IOException("Read-only file system")),
                        FileErrorMapper.of("cannot write", new IOException("Stale file handle"))))
                .extracting(failure -> failure.kind())
                .containsExactly(Kind.FULL, Kind.DENIED, Kind.UNAVAILABLE);
    }

    @Test
    void shouldRejectNamesThatTheVolumeCannotStore() {
        ObjectStore bucket = stores.bucket("reports");
        bucket.put("folder/file", text("x"));

        for (String name : List.of("p".repeat(300) + "/a", "p".repeat(300), "folder/file/a/b", "folder")) {
            assertFailure(Kind.REJECTED, "choose another name", () -> bucket.put(name, text("x")));
        }
        assertThat(names(bucket, "")).containsExactly("folder/file");
    }
}
