package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.testing.IntegrationTest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfContext;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads beside many deleted keys. */
@Timeout(120)
@IntegrationTest
class EmptyRangesTest {

    private static final byte[] START = {};
    private static final byte[] END = {-1};

    @TempDir
    Path directory;

    private RocksStore store;

    @BeforeEach
    void open() {
        store = RocksStore.open(directory, RocksStoreTest.LARGE_CACHE);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private void write(IntStream puts, IntStream deletes) {
        WriteBatch batch = new WriteBatch();
        puts.forEach(number -> batch.put(Family.ITEMS, key(number), START));
        deletes.forEach(number -> batch.delete(Family.ITEMS, key(number)));
        store.write(batch);
    }

    private static List<Integer> scan(ReadView view, byte[] from, byte[] to, boolean ascending) {
        List<Integer> found = new ArrayList<>();
        try (Cursor cursor = view.scan(Family.ITEMS, from, to, ascending)) {
            while (cursor.next()) {
                found.add(ByteBuffer.wrap(cursor.key()).getInt());
            }
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStepOverFewTombstonesWhateverTheHistoryOfAQueue(boolean ascending) throws RocksDBException {
        write(IntStream.of(0, 1_000_000), IntStream.empty());
        try (RocksDB other = RocksDB.open(directory.resolve("other").toString())) {
            // The counters belong to the thread, not to the database.
            PerfContext counters = other.getPerfContext();
            for (int round = 0; round < 10; round++) {
                long before = counters.getInternalDeleteSkippedCount();
                for (int item = 1 + 500 * round; item <= 500 * (round + 1); item++) {
                    write(IntStream.of(item + 1), IntStream.of(item));
                    assertThat(scan(store, START, END, ascending)).containsExactlyInAnyOrder(0, item + 1, 1_000_000);
                }
                assertThat(counters.getInternalDeleteSkippedCount() - before).isBetween(500L, 500 * 40L);
            }
        }
    }

    @Test
    void shouldReadLikeASortedSet() {
        Random random = new Random(1);
        NavigableSet<Integer> expected = new TreeSet<>();
        for (int step = 0; step < 3_000; step++) {
            int from = random.nextInt(3_000);
            int to = from + 1 + random.nextInt(random.nextBoolean() ? 3 : 600);
            List<Integer> keys = IntStream.range(from, to).boxed().toList();
            switch (random.nextInt(8)) {
                case 0 -> {
                    write(IntStream.range(from, to), IntStream.empty());
                    expected.addAll(keys);
                }
                case 1 -> {
                    ingest(from);
                    expected.add(from);
                }
                case 2, 3 -> {
                    write(IntStream.empty(), IntStream.range(from, to));
                    keys.forEach(expected::remove);
                }
                default -> {
                    NavigableSet<Integer> inside = expected.subSet(from, true, to + 500, false);
                    assertThat(scan(store, key(from), key(to + 500), true)).isEqualTo(List.copyOf(inside));
                    assertThat(scan(store, key(from), key(to + 500), false)).isEqualTo(List.copyOf(inside.reversed()));
                }
            }
        }
    }

    private void ingest(int number) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, key(number), START);
        if (number % 10 == 0) {
            store.ingest(batch);
        } else {
            store.write(batch);
        }
    }

    @Test
    void shouldShowEarlierViewsTheItemsThatWereDeletedSince() {
        write(IntStream.range(0, 500), IntStream.empty());
        try (Store.Snapshot snapshot = store.snapshot();
                Cursor cursor = store.scan(Family.ITEMS, START, END, true)) {
            write(IntStream.empty(), IntStream.range(0, 500));
            assertThat(scan(store, START, END, true)).isEmpty();

            assertThat(scan(snapshot, START, END, true)).hasSize(500);
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.key()).isEqualTo(key(0));
        }
    }

    /** Each batch moves the only item to a random key, so every view has exactly one. */
    @Test
    void shouldMissNoItemThatIsWrittenIntoAnEmptyRangeMeanwhile() {
        write(IntStream.of(0), IntStream.range(1, 300));
        CompletableFuture<Void> moving = CompletableFuture.runAsync(() -> {
            Random random = new Random(2);
            for (int step = 0, at = 0; step < 20_000; step++) {
                int next = (at + 1 + random.nextInt(299)) % 300;
                write(IntStream.of(next), IntStream.of(at));
                at = next;
            }
        });

        for (boolean ascending = true; !moving.isDone(); ascending = !ascending) {
            assertThat(scan(store, START, END, ascending)).hasSize(1);
        }
        moving.join();
    }
}
