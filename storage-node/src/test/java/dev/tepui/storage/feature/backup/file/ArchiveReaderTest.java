package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the archive reader with damaged archives and unusual keys. */
class ArchiveReaderTest {
    private static final long COPIED = 1_000_000;
    private static final Bytes ITEM =
            new Bytes(ItemCodec.encode(new Item(Map.of("id", new AttributeValue.N(BigDecimal.ONE)))));

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ArchiveWriter writer = new ArchiveWriter(store, ArchivedGroup.ARCHIVE, ArchivedGroup.GROUP);

    @BeforeEach
    void copy() {
        FullCopy copy = writer.copy(ArchivedGroup.KEYS, Position.endOf(10), UUID.randomUUID());
        copy.add(ITEM);
        copy.finish(COPIED);
    }

    @Test
    void shouldFindAnItemThatSortsLast() {
        Bytes last = new Bytes(new byte[] {-1, -1, -1, -1, 0, 0});
        change(10, 20, last);

        try (ArchiveCursor<ArchivedItem> items = read(COPIED + 1_000)) {
            items.next();
            assertThat(items.next())
                    .isEqualTo(new ArchivedItem(new Bytes(new byte[] {-1, -1, -1, -1, -1, -1, 0, 0}), ITEM));
        }
    }

    @Test
    void shouldRejectAGapInTheChanges() {
        change(10, 20, new Bytes(new byte[] {1}));
        change(30, 40, new Bytes(new byte[] {2}));

        assertRejected("changes from", "are missing");
    }

    @Test
    void shouldRejectARecoveryPointBeforeTheFirstCopy() {
        assertThatThrownBy(() -> read(COPIED - 1_000)).hasMessageContaining("no full copy is usable");
    }

    @Test
    void shouldRejectAMissingObject() {
        String items = name("/items/");
        store.delete(items);

        assertRejected(items, "it is missing");
    }

    @Test
    void shouldRejectAnObjectOfAnotherGroup() throws IOException {
        String items = name("/items/");
        MemoryObjectStore others = new MemoryObjectStore();
        FullCopy copy = new ArchiveWriter(others, ArchivedGroup.ARCHIVE, 1)
                .copy(ArchivedGroup.KEYS, Position.endOf(10), UUID.randomUUID());
        copy.add(ITEM);
        copy.finish(COPIED);
        String foreign = others.names().getLast();
        store.put(items, others.get(foreign).readAllBytes());

        assertRejected(items, "it was written under the name " + foreign);
    }

    /** Each group reads only its own items from a multi-object copy that was made before the split. */
    @Test
    void shouldDistributeTheItemsOfASplitGroup() {
        String text = "x".repeat(300_000);
        List<Bytes> all = IntStream.range(0, 50)
                .mapToObj(id -> new Bytes(ItemCodec.encode(new Item(Map.of(
                        "id", new AttributeValue.N(BigDecimal.valueOf(id)), "text", new AttributeValue.S(text))))))
                .sorted(Comparator.comparing(ArchivedGroup.KEYS::positionOf))
                .toList();
        FullCopy copy = writer.copy(ArchivedGroup.KEYS, Position.endOf(12), UUID.randomUUID());
        all.forEach(copy::add);
        copy.finish(COPIED + 1_000);
        Archive archive = new Archive(
                ArchivedGroup.ARCHIVE.pool(),
                ArchivedGroup.ARCHIVE.table(),
                ArchivedGroup.ARCHIVE.name(),
                GroupLayout.of(
                        1,
                        List.of(
                                new GroupLayout.Split(0, 1, 0x6000, 15, 0),
                                new GroupLayout.Split(1, 2, 0xE000, 7, 0),
                                new GroupLayout.Split(0, 3, 0x5FFF, 16, 0))));

        assertThat(store.names().stream().filter(name -> name.contains("/items/")))
                .hasSizeGreaterThan(4);
        List<Bytes> read = new ArrayList<>();
        for (int group : List.of(0, 3, 1, 2)) {
            try (ArchiveCursor<ArchivedItem> items =
                    new ArchiveReader(store, MemoryScratch::new).items(archive, group, COPIED + 1_000)) {
                for (ArchivedItem item = items.next(); item != null; item = items.next()) {
                    read.add(item.item());
                }
            }
        }
        assertThat(read).isEqualTo(all);
    }

    private void assertRejected(String... messages) {
        assertThatThrownBy(() -> read(COPIED + 1_000).close())
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(ObjectStoreException.Kind.DAMAGED))
                .hasMessageContainingAll(messages);
    }

    private ArchiveCursor<ArchivedItem> read(long atMillis) {
        return new ArchiveReader(store, MemoryScratch::new).items(ArchivedGroup.ARCHIVE, ArchivedGroup.GROUP, atMillis);
    }

    private String name(String part) {
        return store.names().stream()
                .filter(name -> name.contains(part))
                .findFirst()
                .orElseThrow();
    }

    private void change(long after, long upTo, Bytes key) {
        Change change = new Change(
                new Position(upTo, 0),
                COPIED,
                Change.Kind.INSERT,
                Change.Cause.CLIENT,
                0xFFFF,
                key,
                null,
                ITEM,
                COPIED);
        writer.changes(Position.endOf(after), Position.endOf(upTo), 0, List.of(change));
    }
}
