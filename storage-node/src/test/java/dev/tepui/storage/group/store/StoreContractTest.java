package dev.tepui.storage.group.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests how every {@link Store} handles invalid or unusual calls. An invalid call must not affect other calls, because
 * all replicas of a node share the store.
 */
@Timeout(60)
@IntegrationTest
class StoreContractTest {
    /** Opens a store in a directory. */
    interface Opening {
        Store open(Path directory);
    }

    static Stream<Opening> stores() {
        return Stream.of(
                directory -> new MemoryStore(),
                directory -> RocksStore.open(directory, new StoreLimits(8 << 20, 2 << 20, 0)),
                directory -> RocksStore.open(directory, new StoreLimits(8 << 20, 2 << 20, 0), KeyRing.ofThisProcess()));
    }

    @TempDir
    Path directory;

    /** RocksDB accepts such a range into its memtable, fails there, and rejects all later writes. */
    @ParameterizedTest
    @MethodSource("stores")
    void shouldRejectAReversedRangeAndStayUsable(Opening opening) {
        try (Store store = opening.open(directory)) {
            put(store, "b", "1");
            assertThatThrownBy(() -> deleteRange(store, "c", "a"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("items");
            assertThatThrownBy(() -> deleteRange(store, "\u00e9", "z")).isInstanceOf(IllegalArgumentException.class);
            assertGoesOn(store);
            assertThat(keys(store, "a", "d", true)).containsExactly("b");
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    void shouldDeleteNothingInAnEmptyRange(Opening opening) {
        try (Store store = opening.open(directory)) {
            put(store, "b", "1");
            deleteRange(store, "b", "b");
            deleteRange(store, "", "");
            assertGoesOn(store);
            assertThat(keys(store, "a", "d", true)).containsExactly("b");
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    void shouldIngestItemsAboveEarlierWritesAndBelowLaterOnes(Opening opening) {
        try (Store store = opening.open(directory)) {
            put(store, "b", "1");
            WriteBatch items = new WriteBatch();
            Stream.of("a", "b", "c")
                    .map(key -> key.getBytes(StandardCharsets.UTF_8))
                    .forEach(key -> items.put(Family.ITEMS, key, key));

            store.ingest(items);
            deleteRange(store, "c", "d");

            assertThat(keys(store, "a", "d", true)).containsExactly("a", "b");
            assertThat(store.get(Family.ITEMS, new byte[] {'b'})).containsExactly('b');
        }
    }

    /** The values are random, so that their size does not depend on whether a background flush has compressed them. */
    @ParameterizedTest
    @MethodSource("stores")
    void shouldEstimateTheSizeOfARange(Opening opening) {
        Random random = new Random(1);
        byte[] value = new byte[180];
        try (Store store = opening.open(directory)) {
            for (int flushed = 0; flushed < 2; flushed++) {
                for (int i = 1_000; i < 9_000; i++) {
                    random.nextBytes(value);
                    put(store, "k" + i, Base64.getEncoder().encodeToString(value));
                }
                assertThat(bytes(store, "k5000", "k9")).isBetween(200_000L, 4_000_000L);
                assertThat(bytes(store, "k5000", "k5001")).isLessThan(100_000);
                assertThat(bytes(store, "", "z")).isBetween(400_000L, 8_000_000L);
                assertThat(bytes(store, "l", "z")).isZero();
                assertThat(bytes(store, "k9", "k5000")).isZero();
                store.flush();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    void shouldNotChargeARangeForTheLargeRecordsOfAnother(Opening opening) {
        Random random = new Random(1);
        byte[] value = new byte[30_000];
        try (Store store = opening.open(directory)) {
            for (int i = 1_000; i < 1_100; i++) {
                random.nextBytes(value);
                put(store, "large" + i, Base64.getEncoder().encodeToString(value));
                put(store, "small" + i, "v");
            }
            for (int flushed = 0; flushed < 2; flushed++) {
                assertThat(store.storedBytes(Family.ITEMS, "l".getBytes(UTF_8), "m".getBytes(UTF_8)))
                        .isBetween(2_500_000L, 5_000_000L);
                assertThat(store.storedBytes(Family.ITEMS, "s".getBytes(UTF_8), "t".getBytes(UTF_8)))
                        .isLessThan(50_000);
                store.flush();
            }
        }
    }

    private static long bytes(Store store, String from, String to) {
        return store.approximateBytes(new Store.Range(Family.ITEMS, from.getBytes(UTF_8), to.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @MethodSource("stores")
    void shouldFindNothingBetweenReversedBounds(Opening opening) {
        try (Store store = opening.open(directory)) {
            for (String key : List.of("a", "b", "c", "d")) {
                put(store, key, key);
            }
            for (int flushed = 0; flushed < 2; flushed++) {
                for (boolean ascending : new boolean[] {true, false}) {
                    assertThat(keys(store, "d", "a", ascending)).isEmpty();
                    assertThat(keys(store, "b", "b", ascending)).isEmpty();
                    assertThat(keys(store, "z", "", ascending)).isEmpty();
                }
                store.flush();
            }
            assertGoesOn(store);
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    void shouldKeepEmptyKeysAndValues(Opening opening) {
        try (Store store = opening.open(directory)) {
            put(store, "", "");
            put(store, "a", "");
            assertThat(store.get(Family.ITEMS, bytes(""))).isEmpty();
            assertThat(keys(store, "", "b", true)).containsExactly("", "a");
            deleteRange(store, "", "a");
            assertThat(keys(store, "", "b", false)).containsExactly("a");
            assertGoesOn(store);
        }
    }

    /** Nothing of the batch is written, not even the changes before the null argument. */
    @ParameterizedTest
    @MethodSource("stores")
    void shouldRejectNullArguments(Opening opening) {
        try (Store store = opening.open(directory)) {
            WriteBatch batch = new WriteBatch();
            batch.put(Family.ITEMS, bytes("half"), bytes("1"));
            assertThatThrownBy(() -> batch.put(Family.ITEMS, null, bytes("1")))
                    .isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> batch.put(Family.ITEMS, bytes("a"), null))
                    .isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> batch.put(null, bytes("a"), bytes("a"))).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> batch.delete(Family.ITEMS, null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> batch.deleteRange(Family.ITEMS, bytes("a"), null))
                    .isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> store.get(Family.ITEMS, null)).isInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> store.scan(Family.ITEMS, bytes("a"), null, true))
                    .isInstanceOf(NullPointerException.class);
            assertThat(keys(store, "", "z", true)).isEmpty();
            assertGoesOn(store);
        }
    }

    private static void assertGoesOn(Store store) {
        put(store, "later", "1");
        store.flush();
        assertThat(store.get(Family.ITEMS, bytes("later"))).isEqualTo(bytes("1"));
    }

    private static void put(Store store, String key, String value) {
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, bytes(key), bytes(value));
        store.write(batch);
    }

    private static void deleteRange(Store store, String from, String to) {
        WriteBatch batch = new WriteBatch();
        batch.deleteRange(Family.ITEMS, bytes(from), bytes(to));
        store.write(batch);
    }

    private static List<String> keys(Store store, String from, String to, boolean ascending) {
        List<String> keys = new ArrayList<>();
        try (Cursor cursor = store.scan(Family.ITEMS, bytes(from), bytes(to), ascending)) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), UTF_8));
            }
        }
        return keys;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
