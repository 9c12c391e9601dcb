package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.testing.IntegrationTest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests space reclamation with two tables of 8 MiB each, in files of 1 MiB. Nothing is written after the deletions. */
@IntegrationTest
class SpaceReclaimerTest {
    private static final long MIB = 1 << 20;
    private static final long RESERVE = 16 * MIB;
    private static final StoreLimits LIMITS = new StoreLimits(8 * MIB, 4 * MIB, 0, RESERVE, 1);
    private static final int KEYS = 2_048;
    private static final int VALUE_BYTES = 4_096;
    private static final int DELETED = 1;
    private static final int KEPT = 2;

    @TempDir
    private Path directory;

    private RocksStore store;

    @BeforeEach
    void fill() {
        store = RocksStore.open(directory, LIMITS);
        put(DELETED);
        put(KEPT);
        store.flush();
        store.compact(new Store.Range(Family.ITEMS, key(0, 0), key(KEPT + 1, 0)));
    }

    @AfterEach
    void checkTheOtherTable() {
        try {
            assertThat(count(store, KEPT)).isEqualTo(KEYS);
        } finally {
            store.close();
        }
    }

    private static byte[] key(int table, int number) {
        return ByteBuffer.allocate(8).putInt(table).putInt(number).array();
    }

    private void put(int table) {
        Random incompressible = new Random(table);
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            incompressible.nextBytes(value);
            WriteBatch batch = new WriteBatch();
            // Out of order, as hashed keys arrive.
            batch.put(Family.ITEMS, key(table, i * 1_021 % KEYS), value);
            store.write(batch);
        }
    }

    private void deleteRange(int from, int to) {
        WriteBatch batch = new WriteBatch();
        batch.deleteRange(Family.ITEMS, key(DELETED, from), key(DELETED, to));
        store.write(batch);
    }

    private void deleteKeys(IntPredicate which) {
        WriteBatch batch = new WriteBatch();
        IntStream.range(0, KEYS).filter(which).forEach(i -> batch.delete(Family.ITEMS, key(DELETED, i)));
        store.write(batch);
    }

    private static int count(ReadView view, int table) {
        int count = 0;
        try (Cursor cursor = view.scan(Family.ITEMS, key(table, 0), key(table + 1, 0), true)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    private void awaitAtMost(double mebibytes, boolean urgent, long freeBytes) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(() -> {
                    store.reclaimSpace(urgent, freeBytes);
                    assertThat(store.diskBytes(Family.ITEMS)).isLessThan((long) (mebibytes * MIB));
                });
    }

    @Test
    void shouldReclaimADroppedTableWithLessFreeSpaceThanTheTableTakes() {
        deleteRange(0, KEYS);

        awaitAtMost(8.5, false, 4 * MIB);
    }

    @Test
    void shouldReclaimALogThatIsTrimmedInSmallSteps() {
        for (int from = 0; from < KEYS / 2; from += 32) {
            deleteRange(from, from + 32);
            store.reclaimSpace(false, RESERVE);
        }

        awaitAtMost(13.5, false, RESERVE);
        assertThat(count(store, DELETED)).isEqualTo(KEYS / 2);
    }

    @Test
    void shouldReclaimAMassDeletion() {
        deleteKeys(i -> i % 2 == 0);

        awaitAtMost(12.5, false, RESERVE);
        assertThat(count(store, DELETED)).isEqualTo(KEYS / 2);
    }

    @Test
    void shouldMergeIngestedFilesOnlyWhenTheyAreManyAndTheDiskHasRoom() {
        int loaded = KEPT + 1;
        int few = SmallFileMerger.SURPLUS_FILES_MAX - 20;
        IntStream.range(0, few).forEach(number -> ingest(key(loaded, number)));
        assertThat(store.reclaimSpace(false, RESERVE)).isFalse();

        IntStream.range(few, few + 40).forEach(number -> ingest(key(loaded, number)));
        assertThat(store.reclaimSpace(true, RESERVE)).isFalse();
        assertThat(store.reclaimSpace(false, 1_000)).isFalse();
        ingest(key(loaded, few + 40));
        assertThat(store.reclaimSpace(false, RESERVE)).isTrue();

        assertThat(store.reclaimSpace(false, RESERVE)).isFalse();
        assertThat(store.files(Family.ITEMS).all()).hasSizeLessThan(few / 2);
        assertThat(count(store, loaded)).isEqualTo(few + 41);
    }

    private void ingest(byte[] key) {
        WriteBatch items = new WriteBatch();
        items.put(Family.ITEMS, key, key);
        store.ingest(items);
    }

    @Test
    void shouldRewriteATableForASmallGainOnlyWhenTheDiskIsAlmostFull() {
        deleteKeys(i -> i % 8 == 0);

        assertThat(store.reclaimSpace(false, RESERVE)).isFalse();
        awaitAtMost(15.5, true, RESERVE);
    }

    @Test
    void shouldReclaimWhatWasDeletedBeforeARestart() {
        deleteKeys(i -> i % 2 == 0);
        store.close();
        store = RocksStore.open(directory, LIMITS);

        awaitAtMost(12.5, true, RESERVE);
    }

    @Test
    void shouldWaitForASnapshotThatStillSeesTheDeletedData() {
        try (Store.Snapshot snapshot = store.snapshot()) {
            deleteRange(0, KEYS);
            // As RocksDB may do at any time.
            store.compact(new Store.Range(Family.ITEMS, key(DELETED, 0), key(DELETED, KEYS)));

            assertThat(store.reclaimSpace(true, RESERVE)).isFalse();
            assertThat(count(snapshot, DELETED)).isEqualTo(KEYS);
        }

        awaitAtMost(8.5, true, RESERVE);
    }

    @Test
    void shouldNotBeginACompactionThatWouldFillTheDisk() {
        deleteKeys(i -> i % 8 == 0);

        assertThatThrownBy(() -> store.reclaimSpace(true, MIB / 8))
                .isInstanceOf(OperationalException.class)
                .hasMessageContaining("expand the volume");
        awaitAtMost(15.5, true, RESERVE);
    }

    @Test
    void shouldKeepWhatIsWrittenIntoADeletedRange() {
        deleteRange(0, KEYS);
        put(DELETED);
        store.flush();

        awaitAtMost(17, true, 2 * RESERVE);
        assertThat(count(store, DELETED)).isEqualTo(KEYS);
    }
}
