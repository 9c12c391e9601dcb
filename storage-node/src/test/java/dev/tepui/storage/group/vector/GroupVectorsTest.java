package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@IntegrationTest
class GroupVectorsTest {
    private static final int INDEX = 5;
    private static final int DIMENSIONS = 1_024;
    private static final KeyCodec.Range ALL = KeyCodec.hashes(0, 0xFFFF);

    private final RandomGenerator random = Seed.random(GroupVectorsTest.class);
    private final MemoryStore store = new MemoryStore();

    /** Room for 16 blocks of 16 vectors of this size, excluding their on-heap data. */
    private final VectorMemory memory = new VectorMemory(16 * VectorMemory.BLOCK_BYTES);

    private final VectorEntries entries = new VectorEntries(INDEX, DIMENSIONS, DistanceFunction.EUCLIDEAN, false);
    private final VectorEntries neighbour = new VectorEntries(INDEX + 1, DIMENSIONS, DistanceFunction.COSINE, false);

    /** Entries that exist but are not in the statistics, as after a split. */
    private volatile long uncounted;

    private volatile KeyCodec.Range places = ALL;
    private final GroupVectors.Contents contents = new GroupVectors.Contents() {
        @Override
        public KeyCodec.Range places() {
            return places;
        }

        @Override
        public long entries(int index) {
            return count(index) - uncounted;
        }
    };
    private final GroupVectors vectors = new GroupVectors(memory, store, contents);

    private long count(int index) {
        long count = 0;
        try (Cursor cursor = store.scan(
                Family.ITEMS, StoreLayout.itemsFrom(index, 0), StoreLayout.itemsFrom(index, 0x10000), true)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    private void put(VectorEntries index, int id, float distance) {
        float[] vector = new float[DIMENSIONS];
        vector[id % DIMENSIONS] = distance;
        write(index, index.entry("item" + id, "t", "red", 1, vector));
    }

    private void write(VectorEntries index, VectorEntries.Entry entry) {
        write(index.change(entry, true));
    }

    private void delete(VectorEntries index, int id) {
        write(index.change(index.entry("item" + id, "t", "red", 1, new float[DIMENSIONS]), false));
    }

    /** Writes like the apply thread does. */
    private void write(WriteBatch batch) {
        store.write(batch);
        vectors.changed(batch);
    }

    private static Read.SearchVectors search(VectorEntries index, int topK) {
        return new Read.SearchVectors(
                index.schema, ALL.from(), ALL.to(), VectorEntries.bytes(new float[DIMENSIONS]), topK, null);
    }

    private ReadReply respond(VectorEntries index) {
        return vectors.search(search(index, 7), store);
    }

    private ReadReply expected(VectorEntries index) {
        return NaiveSearch.respond(search(index, 7), store, ALL);
    }

    @Test
    void shouldSearchTheStoreUntilAnIndexFits() {
        // The index is known to be too large either before loading or only during it.
        for (long unknown : new long[] {0, 300}) {
            uncounted = unknown;
            IntStream.range(0, 300).forEach(id -> put(entries, id, id));

            assertThat(respond(entries)).isEqualTo(expected(entries));
            vectors.reconcile(List.of(entries.schema));
            assertThat(vectors.holds(INDEX)).isFalse();
            assertThat(memory.usedBytes()).isZero();

            IntStream.range(0, 200).forEach(id -> delete(entries, id));
            assertThat(respond(entries)).isEqualTo(expected(entries));
            assertThat(vectors.holds(INDEX)).isTrue();
            vectors.reconcile(List.of());
            assertThat(memory.usedBytes()).isZero();
        }
    }

    @Test
    void shouldContinueWithoutTheVectorsWhenTheMemoryIsFull() {
        put(neighbour, 1, 1);
        vectors.reconcile(List.of(entries.schema, neighbour.schema));

        IntStream.range(0, 300).forEach(id -> put(entries, id, id));

        assertThat(vectors.holds(INDEX)).isFalse();
        assertThat(respond(entries)).isEqualTo(expected(entries));
        assertThat(respond(neighbour)).isEqualTo(expected(neighbour));
        IntStream.range(0, 200).forEach(id -> delete(entries, id));
        vectors.reconcile(List.of(entries.schema, neighbour.schema));
        assertThat(vectors.holds(INDEX)).isTrue();
        assertThat(respond(entries)).isEqualTo(expected(entries));
    }

    @Test
    void shouldReportVectorsDoNotFitOnlyIfTheSearchWouldReadTooMuch() {
        VectorEntries tenants = new VectorEntries(INDEX, DIMENSIONS, DistanceFunction.EUCLIDEAN, true);
        GroupVectors none = new GroupVectors(new VectorMemory(0), store, contents);
        String large = "r".repeat(380_000);
        for (int id = 0; id <= StoredSearch.READ_MAX_BYTES / large.length(); id++) {
            write(tenants, tenants.entry("item" + id, "large", large, 1, new float[DIMENSIONS]));
        }
        write(tenants, tenants.entry("red", "small", "red", 1, new float[DIMENSIONS]));
        write(tenants, tenants.entry("blue", "small", "blue", 1, new float[DIMENSIONS]));
        Read.SearchVectors small = searchOfRed(tenants, "small");

        assertThat(none.search(searchOfRed(tenants, "large"), store)).isEqualTo(new ReadReply.VectorsDoNotFit());
        assertThat(((ReadReply.VectorsAre) none.search(small, store)).nearest()).hasSize(1);
        assertThat(none.search(small, store)).isEqualTo(NaiveSearch.respond(small, store, ALL));
    }

    private static Read.SearchVectors searchOfRed(VectorEntries index, String tenant) {
        Condition red = new Condition.Compare(
                new Operand.Path(List.of(new Operand.Name("color"))),
                Condition.Comparator.EQUAL,
                new Operand.Value(":c", new AttributeValue.S("red")));
        KeyCodec.Range range = index.of(tenant);
        return new Read.SearchVectors(
                index.schema, range.from(), range.to(), VectorEntries.bytes(new float[DIMENSIONS]), 7, red);
    }

    @Test
    void shouldLimitResultsToTheResponseSize() {
        for (int id = 0; id < 50; id++) {
            write(entries, entries.entry("item" + id, "t", "r".repeat(380_000 + id), 1, new float[DIMENSIONS]));
        }
        Read.SearchVectors search = search(entries, 100);

        ReadReply response = vectors.search(search, store);

        assertThat(((ReadReply.VectorsAre) response).nearest()).hasSizeBetween(40, 45);
        assertThat(response.equals(NaiveSearch.respond(search, store, ALL))).isTrue();
    }

    /** Some vectors are equal after quantization to 8 bits. */
    @Test
    void shouldFindTheNearestOfManyHoweverNearToEachOtherTheyAre() {
        VectorEntries many = new VectorEntries(INDEX, 32, DistanceFunction.EUCLIDEAN, false);
        for (float spread : new float[] {1, 1e-3f}) {
            for (int id = 0; id < 3_000; id++) {
                write(many, many.entry("item" + id, "t", "red", 1, around(1, spread)));
            }
            Read.SearchVectors search = new Read.SearchVectors(
                    many.schema, ALL.from(), ALL.to(), VectorEntries.bytes(around(2, spread)), 7, null);

            GroupVectors loaded = new GroupVectors(new VectorMemory(4 << 20), store, contents);
            assertThat(loaded.search(search, store)).isEqualTo(NaiveSearch.respond(search, store, ALL));
        }
    }

    private float[] around(float center, float spread) {
        float[] vector = new float[32];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = center + spread * random.nextFloat();
        }
        return vector;
    }

    @Test
    void shouldFreeMemoryWhenAnIndexIsDroppedOrTheReplicaIsClosed() {
        put(entries, 1, 1);
        put(neighbour, 1, 1);
        vectors.reconcile(List.of(entries.schema, neighbour.schema));
        long both = memory.usedBytes();

        WriteBatch drop = new WriteBatch();
        drop.deleteRange(Family.ITEMS, StoreLayout.itemsFrom(INDEX, 0), StoreLayout.itemsFrom(INDEX, 0x10000));
        write(drop);

        assertThat(vectors.holds(INDEX)).isFalse();
        assertThat(memory.usedBytes()).isEqualTo(both / 2);
        vectors.close();
        assertThat(memory.usedBytes()).isZero();
        vectors.reconcile(List.of(neighbour.schema));
        assertThat(memory.usedBytes()).isZero();
        assertThatThrownBy(() -> respond(neighbour)).hasMessageContaining("no longer has a replica");
    }

    @Test
    void shouldUnloadVectorsThatASplitMovedToAnotherGroup() {
        IntStream.range(0, 200).forEach(id -> put(entries, id, id));
        vectors.reconcile(List.of(entries.schema));
        long before = memory.usedBytes();

        places = KeyCodec.hashes(0, 0x3FFF);
        vectors.reconcile(List.of(entries.schema));

        assertThat(memory.usedBytes()).isBetween(before / 8, before / 2);
        assertThat(respond(entries)).isEqualTo(NaiveSearch.respond(search(entries, 7), store, places));
    }

    /**
     * A search occupies one of a few threads. With large indexes all of them would wait, blocking searches of other
     * indexes too.
     */
    @Test
    void shouldNotLetSearchesWaitForLongWhileAnIndexIsLoaded() throws InterruptedException {
        CountDownLatch reading = new CountDownLatch(1);
        CountDownLatch disk = new CountDownLatch(1);
        Store slow = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("snapshot")) {
                        reading.countDown();
                        disk.await();
                    }
                    return method.invoke(store, arguments);
                });
        put(entries, 1, 1);
        GroupVectors loaded = new GroupVectors(memory, slow, contents);
        CompletableFuture<Void> loading = CompletableFuture.runAsync(() -> loaded.reconcile(List.of(entries.schema)));
        reading.await();

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> loaded.search(search(entries, 7), store)).hasMessageContaining("are being loaded");
        }

        put(entries, 2, 2);
        disk.countDown();
        loading.join();
        assertThat(loaded.search(search(entries, 7), store)).isEqualTo(expected(entries));
    }

    /**
     * Near vectors stay unchanged, far ones are added and removed, one is occasionally near, and the vectors are
     * reloaded. Each round starts all three threads together, so that none does less work when it gets less CPU time.
     */
    @Test
    void shouldAlwaysFindUnchangedEntriesWhileOthersChange() {
        IntStream.range(0, 10).forEach(id -> put(entries, id, 1 + id));
        vectors.reconcile(List.of(entries.schema));

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (int round = 0; round < 200; round++) {
                CompletableFuture<Void> others = CompletableFuture.allOf(
                        CompletableFuture.runAsync(this::changeSome, threads),
                        CompletableFuture.runAsync(round % 2 == 0 ? this::reload : () -> {}, threads));
                do {
                    assertThatTheNearOnesAreFound();
                } while (!others.isDone());
                others.join();
                assertThat(respond(entries)).isEqualTo(expected(entries));
            }
        }

        vectors.close();
        assertThat(memory.usedBytes()).isZero();
    }

    private void changeSome() {
        for (int i = 0; i < 50; i++) {
            int id = 10 + random.nextInt(60);
            if (random.nextInt(3) == 0) {
                delete(entries, id);
            } else {
                put(entries, id, id == 10 ? 0.5f + random.nextInt(2) * 100 : 20 + random.nextInt(9));
            }
        }
    }

    private void reload() {
        vectors.reconcile(List.of());
        vectors.reconcile(List.of(entries.schema));
    }

    private void assertThatTheNearOnesAreFound() {
        Distance distance = new Distance(DistanceFunction.EUCLIDEAN, new float[DIMENSIONS]);
        IndexedVector.Parser parser = new IndexedVector.Parser(entries.schema);
        List<ReadReply.Found> nearest = ((ReadReply.VectorsAre) respond(entries)).nearest();
        assertThat(nearest.stream().map(ReadReply.Found::score).toList())
                .isIn(List.of(1f, 2f, 3f, 4f, 5f, 6f, 7f), List.of(0.5f, 1f, 2f, 3f, 4f, 5f, 6f));
        for (ReadReply.Found found : nearest) {
            assertThat(distance.score(parser.vector(found.entry().array()))).isEqualTo(found.score());
        }
    }
}
