package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiedItemsTest {
    private static final int OBJECTS = 1_024;
    private static final int ITEMS_PER_OBJECT = 64;

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ArchiveFile.Copy copy = new ArchiveFile.Copy(Position.START, "0123abcd", 1_000);
    private int reads;

    private static Bytes positionOf(int hash) {
        return new KeyCodec.Key(hash, new Bytes(new byte[] {1})).position();
    }

    /** Every hash has one item. */
    @BeforeEach
    void writeCopy() {
        GroupDirectory directory = new GroupDirectory(store, "group/");
        for (int object = 0; object < OBJECTS; object++) {
            BinaryWriter content = new BinaryWriter(1_024);
            for (int item = 0; item < ITEMS_PER_OBJECT; item++) {
                content.putBytes(positionOf(object * ITEMS_PER_OBJECT + item).array())
                        .putBytes(new byte[1]);
            }
            directory.write(new ArchiveFile.Items(copy.from(), copy.attempt(), object), content);
        }
        directory.write(
                copy,
                new BinaryWriter(32)
                        .putVarint(OBJECTS)
                        .putVarint(OBJECTS * ITEMS_PER_OBJECT)
                        .putVarint(0));
    }

    @ParameterizedTest
    @CsvSource({"20011, 60", "4099, 200", "1021, 1100", "7, 1025"})
    void shouldFindScatteredItemsWithoutReadingAllObjects(int distance, int readsMax) {
        CopiedItems items = new CopiedItems(
                new GroupDirectory(new PacedStore(store, micros -> reads++), "group/"), copy, ItemHistory.ALL);

        ArchivedItem item = items.next();
        for (int hash = distance; hash < OBJECTS * ITEMS_PER_OBJECT; hash += distance) {
            items.skipTowards(positionOf(hash));
            while (item.position().compareTo(positionOf(hash)) < 0) {
                item = items.next();
            }
            assertThat(item.position()).isEqualTo(positionOf(hash));
        }

        assertThat(reads).isLessThanOrEqualTo(readsMax);
    }
}
