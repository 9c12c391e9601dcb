package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an export and an import need from their volumes. */
@IntegrationTest
class StateTransferTest {
    private static final int ITEMS = 24_000;
    private static final long FILE_BYTES = 1 << 20;
    private static final StoreLimits SMALL_FILES = new StoreLimits(8 << 20, 4 << 20, 0, 16 * FILE_BYTES, 1);

    /** No volume has room for a second copy beside this reserve. */
    private static final StoreLimits NO_ROOM = new StoreLimits(8 << 20, 4 << 20, 0, Long.MAX_VALUE / 2, 1);

    private static final Store.Range ALL = new Store.Range(Family.ITEMS, key(0), key(ITEMS));

    @TempDir
    Path directory;

    @Test
    void shouldExportSmallFilesWhichAnImportWithoutRoomConsumes() throws IOException {
        Path export = Files.createDirectory(directory.resolve("export"));
        List<String> files;
        try (RocksStore source = RocksStore.open(directory.resolve("source"), SMALL_FILES)) {
            fill(source);
            try (Store.Snapshot view = source.snapshot()) {
                files = WholeExport.write(source, view, List.of(ALL), export);
            }
        }
        assertThat(files)
                .hasSizeGreaterThan(10)
                .allSatisfy(name -> assertThat(Files.size(export.resolve(name))).isLessThan(3 * FILE_BYTES));

        try (RocksStore target = RocksStore.open(directory.resolve("target"), NO_ROOM)) {
            target.importFiles(export, files);

            assertThat(export).doesNotExist();
            assertThat(directory.resolve("target/import")).isEmptyDirectory();
            assertThat(IntStream.range(0, ITEMS))
                    .allMatch(item -> Arrays.equals(target.get(Family.ITEMS, key(item)), value(item)));
        }
    }

    @Test
    void shouldMeasureIndexAndFilterBlocks() {
        try (RocksStore store = RocksStore.open(directory, SMALL_FILES)) {
            assertThat(store.indexBytes()).isZero();

            fill(store);

            assertThat(store.indexBytes())
                    .as("ten bits of filter, and less of index, per item")
                    .isBetween(ITEMS * 10L / 8, ITEMS * 4L);
        }
    }

    @Test
    void shouldVerifyAFileAgainThatHasChangedSinceItsEarlyVerification() throws IOException {
        Path export = Files.createDirectory(directory.resolve("export"));
        try (RocksStore store = RocksStore.open(directory.resolve("store"), SMALL_FILES)) {
            fill(store);
            List<String> files;
            try (Store.Snapshot view = store.snapshot()) {
                files = WholeExport.write(store, view, List.of(ALL), export);
            }
            Path file = export.resolve(files.getFirst());
            store.verifyEarly(file);

            Files.write(file, new byte[] {1}, StandardOpenOption.APPEND);
            store.verifyEarly(file);

            assertThatThrownBy(() -> store.verifyFiles(export, files)).isInstanceOf(DamageException.class);
        }
    }

    private static void fill(RocksStore store) {
        for (int item = 0; item < ITEMS; item++) {
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, key(item), value(item));
            store.write(batch);
        }
        store.flush();
        store.compact(ALL);
    }

    private static byte[] key(int item) {
        return StoreLayout.itemsFrom(1, item);
    }

    private static byte[] value(int item) {
        byte[] value = new byte[1_000];
        new Random(item).nextBytes(value);
        return value;
    }
}
