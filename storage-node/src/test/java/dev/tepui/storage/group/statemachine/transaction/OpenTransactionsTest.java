package dev.tepui.storage.group.statemachine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.TransactionLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the view with its store after random batches. */
class OpenTransactionsTest {
    private static final int GROUP = 3;
    private static final int NAMES = 3;

    private record Key(Family family, byte[] bytes) {}

    private final RandomGenerator random = Seed.random(OpenTransactionsTest.class);
    private final MemoryStore store = new MemoryStore();
    private final List<Key> keys = IntStream.range(0, NAMES)
            .boxed()
            .flatMap(OpenTransactionsTest::keys)
            .toList();

    private static Stream<Key> keys(int name) {
        UUID id = new UUID(-name, name);
        Bytes item = new Bytes(new byte[] {(byte) name});
        return Stream.of(
                new Key(Family.ITEMS, StoreLayout.item(1, name, item)),
                new Key(Family.TRANSACTIONS, TransactionLayout.lock(GROUP, 1, name, item)),
                new Key(Family.TRANSACTIONS, TransactionLayout.prepared(GROUP, id)),
                new Key(Family.TRANSACTIONS, TransactionLayout.commitment(GROUP, id)),
                new Key(Family.TRANSACTIONS, TransactionLayout.cancelled(GROUP, 0, id)));
    }

    @Test
    void shouldAlwaysAgreeWithTheStore() {
        OpenTransactions view = new OpenTransactions(store, GROUP);
        for (int round = 0; round < 500; round++) {
            WriteBatch batch = new WriteBatch();
            IntStream.range(0, random.nextInt(4)).forEach(i -> addChange(batch));
            store.write(batch);
            view.written(batch);
            if (random.nextInt(50) == 0) {
                view = new OpenTransactions(store, GROUP);
            }

            for (Key key : keys) {
                assertThat(view.get(key.family(), key.bytes())).isEqualTo(store.get(key.family(), key.bytes()));
            }
            assertThat(prepared(view)).isEqualTo(prepared(store));
        }
    }

    private void addChange(WriteBatch batch) {
        Key key = keys.get(random.nextInt(keys.size()));
        int choice = random.nextInt(20);
        if (choice == 0) {
            batch.deleteRange(key.family(), key.bytes(), new byte[] {-1});
        } else if (choice < 10) {
            batch.delete(key.family(), key.bytes());
        } else {
            byte[] value = new byte[choice < 12 ? 5_000 : 4];
            random.nextBytes(value);
            batch.put(key.family(), key.bytes(), value);
        }
    }

    private static List<Bytes> prepared(ReadView view) {
        List<Bytes> found = new ArrayList<>();
        try (Cursor cursor = view.scan(
                Family.TRANSACTIONS,
                TransactionLayout.preparedFrom(GROUP),
                TransactionLayout.preparedEnd(GROUP),
                true)) {
            while (cursor.next()) {
                found.add(new Bytes(cursor.key()));
                found.add(new Bytes(cursor.value()));
            }
        }
        return found;
    }
}
