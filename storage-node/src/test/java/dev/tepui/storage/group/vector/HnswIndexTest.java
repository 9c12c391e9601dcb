package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.Found;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionEvaluator;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the results of HNSW searches with a full scan of the store. */
@Timeout(300)
@IntegrationTest
class HnswIndexTest {
    private static final int INDEX = 5;
    private static final int DIMENSIONS = 64;
    private static final int TOPICS = 100;

    /** A quarter of the real threshold, which {@code HnswIndexProcessTest} covers, because builds are expensive. */
    private static final int COUNT = HnswBuilder.ROWS_MIN / 4;

    private static final int SEARCHES = 20;
    private static final int THINNED_TOPICS = TOPICS / 20;
    private static final double RECALL = 0.95;
    private static final KeyCodec.Range ALL = KeyCodec.hashes(0, 0xFFFF);

    private final RandomGenerator random = Seed.random(HnswIndexTest.class);
    private final ClusteredVectors clustered = new ClusteredVectors(random, DIMENSIONS, TOPICS);
    private final MemoryStore store = new MemoryStore();
    private VectorMemory memory;
    private VectorEntries entries;
    private GroupVectors vectors;

    private void open(DistanceFunction function, boolean hasHash, long memoryBytes) {
        memory = new VectorMemory(memoryBytes, memoryBytes, COUNT);
        entries = new VectorEntries(INDEX, DIMENSIONS, function, hasHash);
        vectors = new GroupVectors(memory, store, new GroupVectors.Contents() {
            @Override
            public KeyCodec.Range places() {
                return ALL;
            }

            @Override
            public long entries(int index) {
                return 0;
            }
        });
        vectors.reconcile(List.of(entries.schema));
    }

    private void fill(DistanceFunction function, boolean hasHash, int count, IntFunction<float[]> vector) {
        open(function, hasHash, 64 << 20);
        IntStream.range(0, count).forEach(id -> put(id, vector.apply(id)));
    }

    @AfterEach
    void shouldFreeAllMemory() {
        vectors.close();
        assertThat(memory.usedBytes()).isZero();
        assertThat(vectors.inGraphs()).isZero();
    }

    /** The color identifies the entry's quarter of the topics. The size, 0 to 99, is independent of the vector. */
    private VectorEntries.Entry entry(int id, float[] vector) {
        return entries.entry("item" + id, "t", "color" + id % 4, Math.floorMod(("size" + id).hashCode(), 100), vector);
    }

    private void put(int id, float[] vector) {
        write(entry(id, vector), true);
    }

    private void delete(int id) {
        write(entry(id, new float[DIMENSIONS]), false);
    }

    private void write(VectorEntries.Entry entry, boolean present) {
        WriteBatch batch = entries.change(entry, present);
        store.write(batch);
        vectors.changed(batch);
    }

    private Read.SearchVectors search(float[] vector, int topK, Condition conditionOrNull) {
        KeyCodec.Range range = entries.schema.vector().hasHash() ? entries.of("t") : ALL;
        return new Read.SearchVectors(
                entries.schema, range.from(), range.to(), VectorEntries.bytes(vector), topK, conditionOrNull);
    }

    private List<Found> found(Read.SearchVectors search) {
        return ((ReadReply.VectorsAre) vectors.search(search, store)).nearest();
    }

    /** Runs this many searches, builds HNSW indexes, and returns how many vectors they cover. */
    private long build(int searches) {
        Read.SearchVectors search = search(new float[DIMENSIONS], 1, sizeBelow(0));
        IntStream.range(0, searches).forEach(i -> found(search));
        vectors.buildGraphs(Pacer.NONE);
        return vectors.inGraphs();
    }

    private static Condition sizeBelow(int size) {
        return compare("size", Condition.Comparator.LESS, new AttributeValue.N(BigDecimal.valueOf(size)));
    }

    private static Condition compare(String attribute, Condition.Comparator comparator, AttributeValue value) {
        return new Condition.Compare(
                new Operand.Path(List.of(new Operand.Name(attribute))), comparator, new Operand.Value(":v", value));
    }

    /**
     * Measures recall, and asserts that every result is in the store, matches the condition and has the correct score.
     */
    private double recall(int topK, Condition conditionOrNull, IntFunction<float[]> wanted) {
        IndexedVector.Parser parser = new IndexedVector.Parser(entries.schema);
        long right = 0;
        for (int i = 0; i < SEARCHES; i++) {
            float[] vector = wanted.apply(i);
            Distance distance = new Distance(entries.schema.vector().distanceFunction(), vector);
            Read.SearchVectors search = search(vector, topK, conditionOrNull);
            List<Found> found = found(search);
            assertThat(found).hasSize(topK).extracting(Found::place).doesNotHaveDuplicates();
            for (Found each : found) {
                byte[] entry = store.get(Family.ITEMS, StoreLayout.itemAt(INDEX, each.place()));
                assertThat(each.entry().array()).isEqualTo(entry);
                assertThat(each.score()).isEqualTo(distance.score(parser.vector(entry)));
                assertThat(conditionOrNull == null
                                || ConditionEvaluator.holds(
                                        conditionOrNull, ItemCodec.decode(entry).attributes()))
                        .isTrue();
            }
            List<Found> nearest = ((ReadReply.VectorsAre) NaiveSearch.respond(search, store, ALL)).nearest();
            right += nearest.stream().filter(found::contains).count();
        }
        return (double) right / (SEARCHES * topK);
    }

    @ParameterizedTest
    @CsvSource({"COSINE, false", "EUCLIDEAN, true", "DOT_PRODUCT, false"})
    void shouldFindNearlyAllOfTheNearestWithAndWithoutConditions(DistanceFunction function, boolean hasHash) {
        fill(function, hasHash, COUNT, clustered::next);
        long without = memory.usedBytes();

        assertThat(build(0)).as("before the first search").isZero();
        assertThat(build(1)).isGreaterThan(COUNT * 97 / 100);

        assertThat(memory.usedBytes() - without).as("docs/sizing.md").isBetween(1L, 270L * COUNT);
        Condition otherTopics = compare("color", Condition.Comparator.EQUAL, new AttributeValue.S("color1"));
        assertThat(recall(10, null, clustered::next)).isGreaterThanOrEqualTo(RECALL);
        assertThat(recall(100, null, clustered::next)).isGreaterThanOrEqualTo(RECALL);
        assertThat(recall(10, sizeBelow(30), clustered::next)).isGreaterThanOrEqualTo(RECALL);
        assertThat(recall(10, otherTopics, i -> clustered.next(4 * i))).isGreaterThanOrEqualTo(RECALL);
        assertThat(recall(10, sizeBelow(2), clustered::next)).isEqualTo(1);
    }

    @Test
    void shouldFollowChangesAndBeBuiltAgainAfterMany() {
        fill(DistanceFunction.COSINE, true, COUNT + COUNT / 10, clustered::next);
        long built = build(1);

        // Leave two vectors in some topics, and replace some vectors in the others.
        IntStream.range(2 * TOPICS, COUNT + COUNT / 10)
                .filter(id -> id % TOPICS < THINNED_TOPICS)
                .forEach(this::delete);
        IntStream.range(0, COUNT)
                .filter(id -> id % TOPICS >= THINNED_TOPICS && id % 7 == 0)
                .forEach(id -> put(id, clustered.next(id + 1)));

        assertThat(vectors.inGraphs()).isBetween(built * 8 / 10, built * 9 / 10);
        assertThat(recall(2, null, i -> clustered.next(i % THINNED_TOPICS))).isGreaterThanOrEqualTo(RECALL);
        assertThat(recall(10, null, i -> clustered.next(THINNED_TOPICS + i))).isGreaterThanOrEqualTo(RECALL);

        IntStream.range(COUNT, COUNT + COUNT / 10).forEach(id -> put(id, clustered.next(id)));

        assertThat(vectors.inGraphs()).isZero();
        assertThat(recall(10, null, clustered::next)).isEqualTo(1);
        assertThat(build(1)).as("at once").isZero();
        assertThat(build(Partition.SEARCHES_AFTER_CHANGES)).isGreaterThan(COUNT);
        assertThat(recall(10, null, clustered::next)).isGreaterThanOrEqualTo(RECALL);
    }

    @Test
    void shouldBuildAnotherHnswIndexForNewVectorsThatAreSearched() {
        fill(DistanceFunction.COSINE, false, COUNT, clustered::next);
        long first = build(1);

        IntStream.range(COUNT, 2 * COUNT).forEach(id -> put(id, clustered.next(id)));

        assertThat(build(0)).isEqualTo(first);
        assertThat(build(1)).isGreaterThan(2 * first);
        assertThat(recall(10, null, clustered::next)).isGreaterThanOrEqualTo(RECALL);
    }

    /** Entries change during and after the HNSW build. Each is searched for immediately after its change. */
    @Test
    void shouldFindWhatIsWrittenWhileItIsBuilt() {
        fill(DistanceFunction.EUCLIDEAN, false, COUNT, clustered::next);
        CompletableFuture<Long> built = CompletableFuture.supplyAsync(
                () -> build(1), task -> Thread.ofPlatform().start(task));

        for (int i = 0, afterwards = 0; afterwards < 100; i++, afterwards += built.isDone() ? 1 : 0) {
            int id = i % (COUNT / 20);
            float[] vector = clustered.next(id);
            put(id, vector);
            assertThat(found(search(vector, 1, null)).getFirst().entry())
                    .isEqualTo(entry(id, vector).value());
        }

        assertThat(built.join()).isGreaterThan(COUNT * 9 / 10);
        assertThat(recall(10, null, clustered::next)).isGreaterThanOrEqualTo(RECALL);
    }

    @Test
    void shouldScanAllVectorsWhenHnswRecallWouldBeLow() {
        // The vectors differ by less than the quantization error.
        IntFunction<float[]> alike = id -> {
            float[] vector = clustered.next(id);
            vector[0] = 10_000;
            return vector;
        };
        fill(DistanceFunction.EUCLIDEAN, false, COUNT, alike);

        assertThat(build(1)).isZero();

        assertThat(recall(10, null, alike)).isEqualTo(1);
    }

    @Test
    void shouldLeaveTheLastMemoryToVectors() {
        open(DistanceFunction.COSINE, false, 5 << 20);
        IntStream.range(0, COUNT).forEach(id -> put(id, clustered.next(id)));
        assertThat(memory.usedBytes()).isBetween(3L << 20, 9L << 19);

        assertThat(build(1)).isZero();
        assertThat(vectors.holds(INDEX)).isTrue();
    }
}
