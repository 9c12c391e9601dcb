package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.vector.GroupVectors;
import dev.tepui.storage.group.vector.HnswCache;
import dev.tepui.storage.group.vector.HnswFiles;
import dev.tepui.storage.group.vector.VectorEntries;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalVectorsTest {
    private static final int DIMENSIONS = 768;
    private static final int LIMIT_BYTES = 4 << 20;

    private final MemoryStore store = new MemoryStore();
    private final VectorMemory memory = new VectorMemory(LIMIT_BYTES);
    private final GroupVectors group = new GroupVectors(memory, store, new GroupVectors.Contents() {
        @Override
        public KeyCodec.Range places() {
            return KeyCodec.hashes(0, 0xFFFF);
        }

        @Override
        public long entries(int index) {
            long count = 0;
            try (Cursor cursor = store.scan(
                    Family.ITEMS, StoreLayout.itemsFrom(index, 0), StoreLayout.itemsFrom(index, 0x10000), true)) {
                while (cursor.next()) {
                    count++;
                }
            }
            return count;
        }
    });
    private Catalogue catalogue = new Catalogue(0, new TreeMap<>());
    private final HnswCache cache = new HnswCache(new HnswFiles(Path.of("never-written"), null), () -> false);
    private final LocalVectors vectors = new LocalVectors(memory, cache, () -> catalogue, () -> List.of(group));

    /** Defines a table with vector indexes of these numbers. */
    private void want(Integer... numbers) {
        TableDefinition definition = new TableDefinition(
                "items",
                List.of(new AttributeDefinition("id", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        List<TableIndex> indexes = Stream.of(numbers)
                .map(number -> new TableIndex(index(number), number, TableIndex.Status.ACTIVE))
                .toList();
        Table table = new Table(1, "id", definition, Table.Status.ACTIVE, null, 0).withStored(indexes);
        catalogue = new Catalogue(1, new TreeMap<>(Map.of("items", table)));
        vectors.syncIndexes();
    }

    private static VectorIndex index(int number) {
        return new VectorIndex(
                "index" + number,
                "v",
                DIMENSIONS,
                DistanceFunction.COSINE,
                List.of(),
                new Projection(ProjectionType.KEYS_ONLY, List.of()));
    }

    /** Writes as the apply thread does. */
    private void write(int index, int id, boolean present) {
        VectorEntries entries = new VectorEntries(index, DIMENSIONS, DistanceFunction.COSINE, false);
        WriteBatch batch =
                entries.change(entries.entry("document-" + id, "t", null, 1, new float[DIMENSIONS]), present);
        store.write(batch);
        group.changed(batch);
    }

    /** Writes vectors until memory is nearly full, and returns their number. */
    private int fill(int index) {
        int count = 0;
        while (!vectors.areNearlyFull()) {
            write(index, count++, true);
        }
        assertThat(vectors.haveNoRoomForAnIndex()).isTrue();
        return count;
    }

    @Test
    void shouldUseMemoryAsTheSizingGuideEstimates() {
        want(5);
        int count = fill(5);

        // docs/sizing.md: 5 bytes per dimension plus 600 per vector, and 90% of the limit is usable.
        assertThat((double) count * (5 * DIMENSIONS + 600)).isCloseTo(0.9 * LIMIT_BYTES, withinPercentage(5));
        assertThat(vectors.state().usedBytes()).isLessThan(LIMIT_BYTES);
        assertThat(vectors.state().missing()).isZero();

        IntStream.range(0, count / 20).forEach(id -> write(5, id, false));
        vectors.syncIndexes();
        assertThat(vectors.haveNoRoomForAnIndex())
                .as("sooner than for more vectors")
                .isTrue();

        want();
        assertThat(vectors.areNearlyFull()).isFalse();
        assertThat(vectors.haveNoRoomForAnIndex()).isFalse();
        assertThat(memory.usedBytes()).isZero();
    }

    /** Vectors are stored in blocks, and every block still holds some. */
    @Test
    void shouldHaveRoomAgainAfterScatteredDeletes() {
        want(5);
        int count = fill(5);
        for (int id = 0; id < count; id++) {
            write(5, id, id % 2 == 0);
        }
        vectors.syncIndexes();
        assertThat(vectors.areNearlyFull()).isFalse();
        assertThat(vectors.state().usedBytes()).isLessThan(LIMIT_BYTES * 6 / 10);

        want(5, 6);
        for (int id = 0; id < count / 3; id++) {
            write(6, id, true);
        }
        vectors.syncIndexes();
        assertThat(vectors.state().missing()).isZero();
        assertThat(group.holds(5) && group.holds(6)).isTrue();
    }

    /** A rolling restart proceeds as soon as a member is ready, and some member must have the vectors at all times. */
    @Test
    void shouldBeLoadedAfterOneFullPassFollowingTheFirstCheck() {
        assertThat(vectors.areLoaded()).isTrue();
        write(5, 1, true);
        want(5);
        assertThat(vectors.areLoaded()).isTrue();

        LocalVectors restarted = new LocalVectors(memory, cache, () -> catalogue, () -> List.of(group));
        restarted.syncIndexes();
        assertThat(restarted.areLoaded()).isFalse();
        restarted.syncIndexes();
        assertThat(restarted.areLoaded()).isTrue();
    }

    /** Each index takes a block, however few vectors it has. */
    @Test
    void shouldCountTheMemoryOfSmallIndexes() {
        want(5, 6, 7);
        IntStream.range(5, 8).forEach(index -> write(index, 1, true));
        vectors.syncIndexes();
        assertThat(vectors.state().usedBytes()).isEqualTo(memory.usedBytes()).isGreaterThan(3 << 16);
    }

    @Test
    void shouldAcceptNoMoreVectorsWhileSomeDoNotFit() {
        want(5);
        int count = fill(5);
        want(5, 6);
        for (int id = 0; id < count; id++) {
            write(6, id, true);
        }
        vectors.syncIndexes();
        assertThat(vectors.state().missing()).isEqualTo(1);
        assertThat(vectors.areNearlyFull()).isTrue();

        want(6);
        assertThat(vectors.state().missing()).isZero();
        assertThat(group.holds(6)).isTrue();
    }
}
