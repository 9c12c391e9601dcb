package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.property.Seed;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.RepeatedTest;

/** Tests a copy during which the parent's records change and the replica restarts. */
class SplitCopyTest {
    private static final int PARENT = 2;
    private static final int CHILD = 5;
    private static final int FIRST_HASH = 20;
    private static final int TABLES = 3;
    private static final RandomGenerator RANDOM = Seed.random(SplitCopyTest.class);
    private static final List<Family> FAMILIES =
            List.of(Family.REQUESTS, Family.TRANSACTIONS, Family.STATISTICS, Family.EXPIRY);

    private final MemoryStore store = new MemoryStore();

    @RepeatedTest(20)
    void shouldEndWithTheCurrentRecordsOfTheParent() {
        List.of(PARENT, PARENT + 1, CHILD + 1).forEach(group -> store.write(changes(group, 500, false)));
        Map<Bytes, Bytes> neighbour = records(Family.REQUESTS, CHILD + 1);
        SplitCopy copy = begin();
        assertThat(copy.advance()).as("complete after one step").isFalse();

        for (int step = RANDOM.nextInt(15); step > 0; step--) {
            WriteBatch batch = changes(PARENT, 30, true);
            store.write(batch);
            if (RANDOM.nextInt(10) == 0) {
                copy = begin();
            } else {
                copy.written(batch);
            }
            copy.advance();
        }
        copy.finish();

        assertThat(records(Family.REQUESTS, CHILD)).isEqualTo(records(Family.REQUESTS, PARENT));
        assertThat(records(Family.TRANSACTIONS, CHILD)).isEqualTo(records(Family.TRANSACTIONS, PARENT));
        Map<Bytes, Bytes> upperCollections = records(Family.STATISTICS, PARENT);
        upperCollections.keySet().removeIf(key -> key.array().length <= 4 || key.array()[5] < FIRST_HASH);
        assertThat(records(Family.STATISTICS, CHILD)).isEqualTo(upperCollections);
        assertThat(records(Family.EXPIRY, CHILD)).isEmpty();
        assertThat(records(Family.REQUESTS, CHILD + 1)).isEqualTo(neighbour);
    }

    private SplitCopy begin() {
        return SplitCopy.begin(store, PARENT, CHILD, FIRST_HASH);
    }

    private static WriteBatch changes(int group, int count, boolean withDeletions) {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < count; i++) {
            Family family = FAMILIES.get(RANDOM.nextInt(FAMILIES.size()));
            int table = RANDOM.nextInt(TABLES);
            byte[] key = key(group, table);
            int choice = withDeletions ? RANDOM.nextInt(60) : 0;
            if (choice < 40) {
                batch.put(
                        family,
                        key,
                        new BinaryWriter(8)
                                .putLong(RANDOM.nextLong())
                                .putRaw(new byte[8_000])
                                .toByteArray());
            } else if (choice < 59) {
                batch.delete(family, key);
            } else {
                byte[] end =
                        table == TABLES - 1 ? StoreLayout.groupTo(group) : StoreLayout.statistics(group, table + 1);
                batch.deleteRange(family, key, end);
            }
        }
        return batch;
    }

    /** Only the keys of statistics have a meaning for the copy, so all families use their layout. */
    private static byte[] key(int group, int table) {
        return switch (RANDOM.nextInt(20)) {
            case 0 -> StoreLayout.ownership(group);
            case 1 -> StoreLayout.statistics(group, table);
            default -> StoreLayout.itemCollection(group, table, RANDOM.nextInt(2 * FIRST_HASH), new Bytes(new byte[1]));
        };
    }

    /** Returns the records of a group, with keys that omit the group. */
    private Map<Bytes, Bytes> records(Family family, int group) {
        Map<Bytes, Bytes> records = new HashMap<>();
        try (Cursor cursor = store.scan(family, StoreLayout.groupFrom(group), StoreLayout.groupTo(group), true)) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                records.put(new Bytes(Arrays.copyOfRange(key, Integer.BYTES, key.length)), new Bytes(cursor.value()));
            }
        }
        return records;
    }
}
