package dev.tepui.storage.group.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.Found;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Saves one HNSW index, restarts on its file, and compares searches with a full scan of the store. */
@Timeout(300)
@IntegrationTest
class HnswCacheTest {
    private static final int INDEX = 5;
    private static final int DIMENSIONS = 32;
    private static final int TOPICS = 400;
    private static final int COUNT = HnswBuilder.ROWS_MIN;
    private static final int SEARCHES = 20;
    private static final int TOP_K = 10;
    private static final double RECALL = 0.95;
    private static final KeyCodec.Range ALL = KeyCodec.hashes(0, 0xFFFF);

    private static final RandomGenerator RANDOM = Seed.random(HnswCacheTest.class);
    private static final ClusteredVectors CLUSTERED = new ClusteredVectors(RANDOM, DIMENSIONS, TOPICS);
    private static final List<float[]> VECTORS =
            IntStream.range(0, COUNT).mapToObj(CLUSTERED::next).toList();

    /** Holds the HNSW index that all tests save, because a build takes seconds. */
    private static Member original;

    @TempDir
    Path root;

    private Path directory;
    private Member member;

    /** A member with one group, whose store survives restarts. */
    private static final class Member implements GroupVectors.Contents {
        final MemoryStore store = new MemoryStore();
        final VectorEntries entries;
        final List<IndexSchema> schemas;
        KeyCodec.Range range = ALL;
        VectorMemory memory = new VectorMemory(256 << 20);
        GroupVectors vectors = new GroupVectors(memory, store, this);
        HnswCache cache;

        Member(List<float[]> content) {
            entries = new VectorEntries(INDEX, content.getFirst().length, DistanceFunction.COSINE, false);
            schemas = List.of(entries.schema);
            IntStream.range(0, content.size()).forEach(id -> write(id, content.get(id), true));
        }

        @Override
        public KeyCodec.Range places() {
            return range;
        }

        @Override
        public long entries(int index) {
            return 0;
        }

        void write(int id, float[] vector, boolean present) {
            WriteBatch batch = entries.change(entries.entry("item" + id, "t", null, 0, vector), present);
            store.write(batch);
            vectors.changed(batch);
        }

        void load() {
            vectors.close();
            vectors = new GroupVectors(memory, store, this);
            vectors.reconcile(schemas);
        }

        /** Returns the number of vectors in HNSW indexes. */
        long restart(Path directory, KeyRing ringOrNull) {
            load();
            return attach(directory, ringOrNull);
        }

        long attach(Path directory, KeyRing ringOrNull) {
            cache = new HnswCache(new HnswFiles(directory, ringOrNull), () -> true);
            cache.restore(vectors);
            save();
            return vectors.inGraphs();
        }

        void save() {
            cache.save(List.of(vectors), schemas);
        }

        void build(float[] query) {
            find(query);
            vectors.buildGraphs(Pacer.NONE);
        }

        Read.SearchVectors search(float[] query) {
            return new Read.SearchVectors(
                    entries.schema, range.from(), range.to(), VectorEntries.bytes(query), TOP_K, null);
        }

        List<Found> find(float[] query) {
            return ((ReadReply.VectorsAre) vectors.search(search(query), store)).nearest();
        }
    }

    @BeforeAll
    static void buildIndex() {
        original = new Member(VECTORS);
        original.build(VECTORS.getFirst());
        assertThat(original.vectors.inGraphs()).isGreaterThan(COUNT * 99 / 100);
    }

    @BeforeEach
    void saveIndex() {
        directory = root.resolve("hnsw");
        original.attach(directory, null);
        member = new Member(VECTORS);
    }

    @AfterEach
    void shouldFreeAllMemory() {
        member.vectors.close();
        assertThat(member.memory.usedBytes()).isZero();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Also asserts that every result is a current entry with its exact score. */
    private double recall() {
        IndexedVector.Parser parser = new IndexedVector.Parser(member.entries.schema);
        long right = 0;
        for (int i = 0; i < SEARCHES; i++) {
            float[] query = CLUSTERED.next(RANDOM.nextInt(TOPICS));
            Distance distance = new Distance(DistanceFunction.COSINE, query);
            List<Found> found = member.find(query);
            assertThat(found).hasSize(TOP_K).extracting(Found::place).doesNotHaveDuplicates();
            for (Found each : found) {
                byte[] entry = member.store.get(Family.ITEMS, StoreLayout.itemAt(INDEX, each.place()));
                assertThat(each.entry().array()).isEqualTo(entry);
                assertThat(each.score()).isEqualTo(distance.score(parser.vector(entry)));
            }
            ReadReply exact = NaiveSearch.respond(member.search(query), member.store, member.range);
            right += ((ReadReply.VectorsAre) exact)
                    .nearest().stream().filter(found::contains).count();
        }
        return (double) right / (SEARCHES * TOP_K);
    }

    /** Inserts, deletes, and moves vectors to other topics. */
    private void changeRandomly(int count) {
        for (int i = 0; i < count; i++) {
            member.write(RANDOM.nextInt(COUNT + COUNT / 10), CLUSTERED.next(i), RANDOM.nextBoolean());
        }
    }

    @Test
    void shouldReturnTheSameResultsAfterARestartWithoutRewritingTheFile() throws IOException {
        List<Path> saved = files(directory);

        assertThat(member.restart(directory, null)).isEqualTo(original.vectors.inGraphs());

        for (int topic = 0; topic < SEARCHES; topic++) {
            float[] query = CLUSTERED.next(topic);
            assertThat(member.find(query)).isEqualTo(original.find(query));
        }
        assertThat(files(directory)).hasSize(1).isEqualTo(saved);
    }

    @Test
    void shouldFollowRandomChangesAcrossRestartsUntilTheFileIsStale() {
        long linked = member.restart(directory, null);
        for (int round = 0; round < 3; round++) {
            changeRandomly(RANDOM.nextInt(200, 600));
            long unchanged = member.vectors.inGraphs();

            assertThat(member.restart(directory, null)).isEqualTo(unchanged).isBetween(COUNT * 8L / 10, linked - 1);

            linked = unchanged;
            changeRandomly(RANDOM.nextInt(200, 600));
            assertThat(recall()).isGreaterThanOrEqualTo(RECALL);
        }
        member.vectors.close();
        changeRandomly(COUNT / 4);

        assertThat(member.restart(directory, null)).isZero();
        assertThat(recall()).isEqualTo(1);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldSaveAnIndexWithRemovedNodes() {
        member.restart(directory, null);
        changeRandomly(COUNT / 10);
        long unchanged = member.attach(root.resolve("other"), null);

        assertThat(member.restart(root.resolve("other"), null)).isPositive().isEqualTo(unchanged);
        assertThat(recall()).isGreaterThanOrEqualTo(RECALL);
    }

    @Test
    void shouldDiscardDamagedFilesAndOtherVersions() throws IOException {
        Path file = files(directory).getFirst();
        byte[] intact = Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[RANDOM.nextInt(intact.length)] ^= 1;
        int entryNode = 5 + Long.BYTES * (int) original.vectors.inGraphs();
        List<byte[]> damaged = List.of(
                new byte[0],
                flipped,
                Arrays.copyOf(intact, intact.length / 2),
                Arrays.copyOf(intact, 20 << 20),
                withValidChecksum(intact, 0, 2),
                withValidChecksum(intact, entryNode, 0xFF));
        for (int i = 0; i < damaged.size(); i++) {
            Files.write(directory.resolve(file.getFileName().toString().replace(".", i + ".")), damaged.get(i));
        }
        Files.write(directory.resolve("unfinished"), intact);
        Files.delete(file);

        assertThat(member.restart(directory, null)).isZero();

        assertThat(member.cache.isRestorePending(member.vectors)).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    private static byte[] withValidChecksum(byte[] intact, int position, int value) {
        ByteBuffer changed = ByteBuffer.wrap(intact.clone()).put(position, (byte) value);
        CRC32C crc = new CRC32C();
        crc.update(changed.array(), 0, intact.length - Integer.BYTES);
        return changed.putInt(intact.length - Integer.BYTES, (int) crc.getValue())
                .array();
    }

    @Test
    void shouldUseOnlyOneOfTwoFilesWithTheSameVectors() throws IOException {
        Path file = files(directory).getFirst();
        Files.copy(file, directory.resolve(file.getFileName().toString().replace(".", "0.")));

        assertThat(member.restart(directory, null)).isEqualTo(original.vectors.inGraphs());
        assertThat(files(directory)).hasSize(1);
    }

    @Test
    void shouldKeepTheFileWhileTheVectorsAreReloaded() {
        long linked = member.restart(directory, null);

        member.vectors.forget();
        member.save();
        member.vectors.reconcile(member.schemas);
        member.save();

        assertThat(member.cache.isRestorePending(member.vectors)).isTrue();
        member.cache.restore(member.vectors);
        assertThat(member.vectors.inGraphs()).isPositive().isEqualTo(linked);
    }

    @Test
    void shouldDeleteTheFilesOfDroppedIndexesAndOfMovedAndSplitGroups() {
        member.restart(directory, null);
        member.cache.save(List.of(), member.schemas);
        assertThat(directory).as("moved").isEmptyDirectory();

        member.save();
        assertThat(directory).isNotEmptyDirectory();
        member.vectors.reconcile(List.of());
        member.cache.save(List.of(member.vectors), List.of());
        assertThat(directory).as("dropped").isEmptyDirectory();

        original.attach(directory, null);
        assertThat(member.restart(directory, null)).isPositive();
        member.range = KeyCodec.hashes(0, 0x7FFF);
        member.vectors.reconcile(member.schemas);
        member.save();
        assertThat(directory).as("split").isEmptyDirectory();
    }

    @Test
    void shouldEncryptWithTheKeyOfTheEntriesAndSurviveKeyRotation() throws IOException {
        PoolSecret secret = new PoolSecret(Files.createDirectory(root.resolve("secret"))).with(1);
        Path keys = root.resolve("keys");
        KeyRing ring = KeyRing.open(keys, secret.directory()).orElseThrow();
        assertThat(member.restart(directory, ring)).isZero();
        original.attach(directory, ring);

        original.save();
        assertThat(DataKey.isSealed(Files.readAllBytes(files(directory).getFirst())))
                .isTrue();

        secret.with(2);
        ring.refresh();
        KeyRing rotated = KeyRing.open(keys, secret.without(1).directory()).orElseThrow();
        assertThat(member.restart(directory, rotated)).isEqualTo(original.vectors.inGraphs());

        rotated.destroy(new KeyName("items", INDEX));
        assertThat(member.restart(directory, rotated)).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldSaveLaterWhenTheDiskIsNearlyFullOrFails() throws IOException {
        Path other = root.resolve("other");
        boolean[] hasRoom = {false};
        HnswCache cache = new HnswCache(new HnswFiles(other, null), () -> hasRoom[0]);
        Runnable save = () -> cache.save(List.of(original.vectors), original.schemas);
        save.run();
        assertThat(other).doesNotExist();

        hasRoom[0] = true;
        Files.createFile(other);
        assertThatThrownBy(save::run).isInstanceOf(UncheckedIOException.class);

        Files.delete(other);
        save.run();
        assertThat(member.restart(other, null)).isEqualTo(original.vectors.inGraphs());
    }

    @Test
    void shouldLeaveTheLastMemoryToVectors() {
        member.load();
        long needed = member.memory.usedBytes();
        member.memory = new VectorMemory(needed * 11 / 10);

        assertThat(member.restart(directory, null)).isZero();
        assertThat(member.vectors.holds(INDEX)).isTrue();
    }

    /** Prints the figures for the design decision. */
    @Slow
    @Test
    void shouldRestoreAnIndexOfLongVectors() throws IOException {
        ClusteredVectors embeddings = new ClusteredVectors(RANDOM, 768, TOPICS);
        member =
                new Member(IntStream.range(0, 30_000).mapToObj(embeddings::next).toList());
        Path other = root.resolve("other");
        member.restart(other, null);
        long buildMillis = millis(() -> member.build(embeddings.next(0)));
        long linked = member.vectors.inGraphs();
        long saveMillis = millis(member::save);
        long loadMillis = millis(member::load);
        long restoreMillis = millis(() -> member.attach(other, null));

        assertThat(member.vectors.inGraphs()).isPositive().isEqualTo(linked);
        System.out.printf(
                "buildMillis=%d saveMillis=%d loadMillis=%d restoreMillis=%d fileBytes=%d%n",
                buildMillis,
                saveMillis,
                loadMillis,
                restoreMillis,
                Files.size(files(other).getFirst()));
    }

    private static long millis(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1_000_000;
    }
}
