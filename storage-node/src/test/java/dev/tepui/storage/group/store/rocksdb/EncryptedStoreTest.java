package dev.tepui.storage.group.store.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("counts the native handles of the whole process")
@Timeout(60)
@IntegrationTest
class EncryptedStoreTest {
    private static final String MARKER = "nobody-may-read-this";
    private static final List<Family> WITH_VALUES_OF_USERS =
            List.of(Family.ITEMS, Family.CHANGES, Family.REQUESTS, Family.CATALOGUE, Family.TRANSACTIONS);

    @TempDir
    Path root;

    private PoolSecret secret;

    @BeforeEach
    void begin() {
        secret = new PoolSecret(root.resolve("secret")).with(1);
    }

    @AfterEach
    void noNativeHandleIsLeft() {
        assertThat(NativeHandles.openCount()).isZero();
    }

    /** Opens a member's store. {@code encrypts} is false for a member without keys. */
    private RocksStore open(String member, boolean encrypts) {
        KeyRing ring = KeyRing.open(root.resolve(member).resolve("keys"), encrypts ? secret.directory() : null)
                .orElse(null);
        return RocksStore.open(root.resolve(member).resolve("store"), RocksStoreTest.LARGE_CACHE, ring);
    }

    private static byte[] key(int table, String name) {
        return StoreLayout.item(table, 7, new Bytes(name.getBytes(UTF_8)));
    }

    private static void fill(Store store) {
        for (Family family : WITH_VALUES_OF_USERS) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < 20; i++) {
                batch.put(family, key(12, "key-" + i), value(i));
            }
            store.write(batch);
        }
        store.flush();
    }

    private static byte[] value(int i) {
        return (MARKER + i).getBytes(UTF_8);
    }

    private static void assertIsThere(Store store) {
        for (Family family : WITH_VALUES_OF_USERS) {
            for (int i = 0; i < 20; i++) {
                assertThat(store.get(family, key(12, "key-" + i))).isEqualTo(value(i));
            }
            List<byte[]> found = new ArrayList<>();
            try (Cursor cursor = store.scan(family, key(12, "key-10"), key(12, "key-14"), true)) {
                while (cursor.next()) {
                    found.add(cursor.value());
                }
            }
            assertThat(found).containsExactly(value(10), value(11), value(12), value(13));
        }
    }

    @Test
    void shouldHaveNoPlainValueInAnyFile() throws IOException {
        try (RocksStore store = open("a", true)) {
            fill(store);
            assertIsThere(store);
            assertThat(store.getFromMemory(Family.ITEMS, key(12, "key-1"))).isEqualTo(value(1));
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("a"))).isEmpty();
        try (RocksStore store = open("a", true)) {
            assertIsThere(store);
        }
        // Control: the search does find the marker in an unencrypted store.
        try (RocksStore store = open("plain", false)) {
            fill(store);
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("plain"))).isNotEmpty();
        assertThat(root.resolve("plain").resolve("keys")).doesNotExist();
    }

    @Test
    void shouldReadValuesWrittenBeforeEncryption() {
        try (RocksStore store = open("a", false)) {
            fill(store);
        }
        try (RocksStore store = open("a", true)) {
            assertIsThere(store);
            fill(store);
            assertIsThere(store);
        }
    }

    @Test
    void shouldCopyBetweenMembersWithKeysOfTheirOwn() throws IOException {
        Path copy = Files.createDirectories(root.resolve("copy"));
        assertCopied(copy, true, true);
        assertThat(PoolSecret.filesWith(MARKER, copy)).isEmpty();
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("to"))).isEmpty();
    }

    /** While a pool enables encryption, members with and without keys exchange snapshots. */
    @Test
    void shouldTransferBetweenEncryptedAndUnencryptedMembers() throws IOException {
        assertCopied(Files.createDirectories(root.resolve("copy")), false, true);
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("to"))).isEmpty();
    }

    private void assertCopied(Path copy, boolean fromEncrypts, boolean toEncrypts) {
        List<String> files = export(copy, fromEncrypts);
        try (RocksStore to = open("to", toEncrypts)) {
            to.importFiles(copy, files);
            assertIsThere(to);
        }
        try (RocksStore to = open("to", toEncrypts)) {
            assertIsThere(to);
        }
    }

    private List<String> export(Path copy, boolean encrypts) {
        try (RocksStore from = open("from", encrypts)) {
            fill(from);
            List<Store.Range> ranges = WITH_VALUES_OF_USERS.stream()
                    .map(family -> new Store.Range(family, key(12, ""), key(13, "")))
                    .toList();
            try (Store.Snapshot view = from.snapshot()) {
                return WholeExport.write(from, view, ranges, copy);
            }
        }
    }

    @Test
    void shouldRejectAnExportForWhichItHasNoKeys() throws IOException {
        Path copy = Files.createDirectories(root.resolve("copy"));
        List<String> files = export(copy, true);
        try (RocksStore to = open("to", false)) {
            assertThatThrownBy(() -> to.importFiles(copy, files))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("this member was not given the pool's keys");
        }
        secret.without(1).with(2);
        try (RocksStore to = open("to", true)) {
            assertThatThrownBy(() -> to.importFiles(copy, files))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("it needs key-1 (");
        }
    }

    @Test
    void shouldEncryptExistingValues() throws IOException {
        try (RocksStore store = open("a", false)) {
            fill(store);
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("a"))).isNotEmpty();
        // The migration spans a restart.
        try (RocksStore store = open("a", true)) {
            EncryptedFiles files = store.encryptedFiles();
            for (int i = 0; i < 5; i++) {
                assertThat(files.encryptMore(100)).isTrue();
            }
            assertThat(files.encryptedShare()).isBetween(0.0, 0.99);
        }
        try (RocksStore store = open("a", true)) {
            EncryptedFiles files = store.encryptedFiles();
            while (files.encryptMore(100)) {
                assertThat(files.encryptedShare()).isLessThan(1);
            }
            assertThat(files.encryptedShare()).isOne();
            assertIsThere(store);
            assertThat(PoolSecret.filesWith(MARKER, root.resolve("a"))).isEmpty();
        }
        try (RocksStore store = open("a", true)) {
            assertThat(store.encryptedFiles().encryptMore(100)).isFalse();
            assertIsThere(store);
        }
    }

    @Test
    void shouldNeverReplaceANewerValue() throws Exception {
        int keys = 2_000;
        try (RocksStore store = open("a", false)) {
            for (int i = 0; i < keys; i++) {
                put(store, i, "0");
            }
        }
        try (RocksStore store = open("a", true)) {
            AtomicBoolean done = new AtomicBoolean();
            CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(() -> {
                int round = 0;
                while (!done.get()) {
                    round++;
                    for (int i = 0; i < keys; i += 3) {
                        put(store, i, Integer.toString(round));
                        assertThat(new String(store.get(Family.ITEMS, key(12, "key-" + i)), UTF_8))
                                .isEqualTo(Integer.toString(round));
                    }
                }
                return round;
            });
            EncryptedFiles files = store.encryptedFiles();
            while (files.encryptMore(1_000)) {
                assertThat(writer).isNotCompletedExceptionally();
            }
            done.set(true);
            String last = Integer.toString(writer.get());
            for (int i = 0; i < keys; i++) {
                assertThat(new String(store.get(Family.ITEMS, key(12, "key-" + i)), UTF_8))
                        .isEqualTo(i % 3 == 0 ? last : "0");
            }
        }
    }

    private static void put(Store store, int i, String value) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, key(12, "key-" + i), value.getBytes(UTF_8));
        store.write(batch);
    }

    @Test
    void shouldDestroyTheKeyOfADroppedTable() throws IOException {
        Path keys = root.resolve("a").resolve("keys");
        byte[] change = StoreLayout.change(3, 12, new Position(5, 1));
        try (RocksStore store = open("a", true)) {
            put(store, 1, MARKER);
            WriteBatch others = new WriteBatch();
            others.put(Family.ITEMS, key(13, "other"), value(1));
            others.put(Family.CHANGES, change, value(2));
            store.write(others);
            EncryptedFiles files = store.encryptedFiles();
            files.destroyUnusedKeys();
            files.destroyUnusedKeys();
            assertThat(keys.resolve("items-12")).exists();

            dropItems(store);
            files.destroyUnusedKeys();
            assertThat(keys.resolve("items-12")).exists();
            try (Store.Snapshot reader = store.snapshot()) {
                files.destroyUnusedKeys();
                assertThat(reader.get(Family.ITEMS, key(13, "other"))).isEqualTo(value(1));
            }
            files.destroyUnusedKeys();
            assertThat(keys.resolve("items-12")).doesNotExist();
            assertThat(keys.resolve("items-13")).exists();
            assertThat(keys.resolve("changes-12")).exists();

            // A replica that lags writes to it once more.
            put(store, 1, MARKER);
        }
        try (RocksStore store = open("a", true)) {
            assertThat(store.get(Family.ITEMS, key(12, "key-1"))).isEqualTo(MARKER.getBytes(UTF_8));
            assertThat(store.get(Family.CHANGES, change)).isEqualTo(value(2));
            WriteBatch trim = new WriteBatch();
            trim.delete(Family.CHANGES, change);
            store.write(trim);
            EncryptedFiles files = store.encryptedFiles();
            files.destroyUnusedKeys();
            files.destroyUnusedKeys();
            assertThat(keys.resolve("changes-12"))
                    .as("the next change needs it")
                    .exists();
            dropItems(store);
            for (int i = 0; i < 4; i++) {
                files.destroyUnusedKeys();
            }
            assertThat(keys.resolve("changes-12")).doesNotExist();
        }
    }

    private static void dropItems(Store store) {
        WriteBatch drop = new WriteBatch();
        drop.deleteRange(Family.ITEMS, StoreLayout.itemsFrom(12, 0), StoreLayout.itemsFrom(13, 0));
        store.write(drop);
    }
}
