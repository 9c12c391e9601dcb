package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Change.Kind;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that archives of every format version are still readable. {@code -Dstored.update=true} writes the fixture of
 * {@link #NEWEST} if it is missing. Never change existing fixtures.
 */
class StoredArchiveTest {
    private static final Path ALL = Path.of("src/test/resources/archives");
    private static final int NEWEST = 1;
    private static final int GROUP = 2;

    /** Group 2 has almost all hashes, so that any item may be in it. */
    private static final Archive ARCHIVE = new Archive(
            "pool",
            "table",
            "continuous-1764000000125",
            GroupLayout.of(1, List.of(new Split(0, 1, 1, 0, 0), new Split(1, 2, 2, 0, 0))));

    private static final long COPIED = 1_764_000_010_000L;

    private static final Bytes FIRST = item(1, "as it was");
    private static final Bytes CHANGED = item(1, "as it is");
    private static final Bytes REMOVED = item(2, "gone later");
    private static final Bytes NEW = item(3, "came later");

    @BeforeAll
    static void write() throws IOException {
        Path directory = ALL.resolve(String.valueOf(NEWEST));
        if (!Boolean.getBoolean("stored.update") || Files.exists(directory)) {
            return;
        }
        MemoryObjectStore store = new MemoryObjectStore();
        ArchiveWriter writer = new ArchiveWriter(store, ARCHIVE, GROUP);
        FullCopy copy = writer.copy(ArchivedGroup.KEYS, Position.endOf(7), UUID.randomUUID());
        Stream.of(FIRST, REMOVED)
                .sorted(Comparator.comparing(ArchivedGroup.KEYS::positionOf))
                .forEach(copy::add);
        copy.finish(COPIED);
        writer.changes(
                Position.endOf(5),
                Position.endOf(12),
                COPIED + 2_000,
                List.of(
                        change(8, Kind.MODIFY, CHANGED, CHANGED, COPIED),
                        change(9, Kind.REMOVE, REMOVED, null, COPIED + 1_000)));
        writer.changes(
                Position.endOf(12),
                Position.endOf(20),
                COPIED + 5_000,
                List.of(change(13, Kind.INSERT, NEW, NEW, COPIED + 2_000)));
        for (String name : store.names()) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.write(directory.resolve(name), store.get(name).readAllBytes());
        }
    }

    private static Change change(long index, Kind kind, Bytes keyed, Bytes item, long afterMillis) {
        KeyCodec.Key key = KeyCodec.Key.at(ArchivedGroup.KEYS.positionOf(keyed));
        Position position = new Position(index, 0);
        return new Change(
                position, afterMillis + 17, kind, Cause.CLIENT, key.hash(), key.bytes(), null, item, afterMillis);
    }

    private static Bytes item(int id, String text) {
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        attributes.put("id", new AttributeValue.N(BigDecimal.valueOf(id)));
        attributes.put("text", new AttributeValue.S(text));
        return new Bytes(ItemCodec.encode(new Item(attributes)));
    }

    static List<Integer> versions() {
        return Stream.iterate(1, version -> version <= NEWEST, version -> version + 1)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldReadEveryFormatVersion(int version) throws IOException {
        ArchiveReader reader = new ArchiveReader(stored(version), MemoryScratch::new);

        assertThat(items(reader, COPIED)).containsExactlyInAnyOrder(FIRST, REMOVED);
        assertThat(items(reader, COPIED + 1_000)).containsExactlyInAnyOrder(CHANGED, REMOVED);
        assertThat(items(reader, COPIED + 5_000)).containsExactlyInAnyOrder(CHANGED, NEW);
    }

    private static List<Bytes> items(ArchiveReader reader, long atMillis) {
        List<Bytes> items = new ArrayList<>();
        try (ArchiveCursor<ArchivedItem> reading = reader.items(ARCHIVE, GROUP, atMillis)) {
            for (ArchivedItem item = reading.next(); item != null; item = reading.next()) {
                assertThat(item.position()).isEqualTo(ArchivedGroup.KEYS.positionOf(item.item()));
                items.add(item.item());
            }
        }
        return items;
    }

    private static MemoryObjectStore stored(int version) throws IOException {
        Path directory = ALL.resolve(String.valueOf(version));
        MemoryObjectStore store = new MemoryObjectStore();
        try (Stream<Path> files = Files.walk(directory).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                store.put(directory.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return store;
    }
}
