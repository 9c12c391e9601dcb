package dev.tepui.storage.group.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PrefetchedItemsTest {
    private final Store data = new MemoryStore();
    private final Random random = new Random(1);

    /** Applying continues before and after each read, as it does on its own thread. */
    private final Store overtaken = (Store) Proxy.newProxyInstance(
            Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                step();
                Object value = method.invoke(data, arguments);
                step();
                return value;
            });

    private final PrefetchedItems.Slots slots = new PrefetchedItems.Slots();
    private final PrefetchedItems items = new PrefetchedItems(overtaken, slots);
    private int taken;

    /** The hashes of {0, 31} and {1, 0} collide. */
    private byte[] randomKey() {
        return new byte[] {(byte) random.nextInt(2), (byte) (31 * random.nextInt(2))};
    }

    private void step() {
        byte[] key = randomKey();
        WriteBatch batch = new WriteBatch();
        switch (random.nextInt(10)) {
            case 0, 1 -> batch.put(Family.ITEMS, key, new byte[] {(byte) random.nextInt()});
            case 2 -> batch.delete(Family.ITEMS, key);
            case 3 -> batch.deleteRange(Family.ITEMS, key, new byte[] {2});
            case 4, 5, 6 -> items.load(key);
            default -> check(key);
        }
        data.write(batch);
        items.written(batch);
    }

    private void check(byte[] key) {
        byte[] item = items.take(key);
        if (item != Store.NOT_IN_MEMORY) {
            taken++;
            assertThat(item).isEqualTo(data.get(Family.ITEMS, key));
        }
    }

    @Test
    void shouldReturnWhatTheStoreWouldInAnyInterleaving() {
        for (int round = 0; round < 40_000; round++) {
            step();
        }

        assertThat(taken).isGreaterThan(1_000);
    }

    @Test
    void shouldNotReturnWhatAnotherGroupHasRead() {
        PrefetchedItems parent = new PrefetchedItems(data, slots);
        byte[] key = randomKey();

        parent.load(key);

        assertThat(items.take(key)).isSameAs(Store.NOT_IN_MEMORY);
        assertThat(parent.take(key)).isNull();
    }
}
