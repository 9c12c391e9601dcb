package dev.tepui.storage.group.store;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Passes small prefetched items to the thread that applies one group's log, which saves it a second lookup.
 *
 * <p>Invariant: {@link #take} returns what the store would. A read claims its slot before it begins, and a write clears
 * the slot after it has ended, so a value survives only if no write has overtaken it. {@link #load} is thread-safe. The
 * other methods belong to the applying thread, which must be the only one that changes the group's items.
 */
public final class PrefetchedItems {
    /** The memory that a member's groups share: at most 4 MiB. A later read displaces an earlier one. */
    static final class Slots {
        private final AtomicReferenceArray<Read> reads = new AtomicReferenceArray<>(1_024);
    }

    private static final class Read {
        private final Object generation;
        private final byte[] key;
        private volatile byte[] value = Store.NOT_IN_MEMORY;

        Read(Object generation, byte[] key) {
            this.generation = generation;
            this.key = key;
        }
    }

    private final Store store;
    private final AtomicReferenceArray<Read> reads;

    /** Identifies this group's reads since the last {@link #clear}. */
    private volatile Object generation = new Object();

    PrefetchedItems(Store store, Slots slots) {
        this.store = store;
        this.reads = slots.reads;
    }

    /** Reads an item. Blocks on the disk. */
    public void load(byte[] key) {
        Read read = new Read(generation, key);
        reads.set(slotOf(key), read);
        read.value = store.load(Family.ITEMS, key);
    }

    /** Removes and returns an item: null if it does not exist, or {@link Store#NOT_IN_MEMORY} if that is unknown. */
    public byte[] take(byte[] key) {
        int slot = slotOf(key);
        Read read = reads.get(slot);
        if (read == null || read.generation != generation || !Arrays.equals(read.key, key)) {
            return Store.NOT_IN_MEMORY;
        }
        reads.compareAndSet(slot, read, null);
        return read.value;
    }

    /** Follows a batch that the store has applied. */
    public void written(WriteBatch batch) {
        for (WriteBatch.Change change : batch.changes()) {
            switch (change) {
                case WriteBatch.Put put when put.family() == Family.ITEMS -> take(put.key());
                case WriteBatch.Delete delete when delete.family() == Family.ITEMS -> take(delete.key());
                case WriteBatch.DeleteRange range when range.family() == Family.ITEMS -> clear();
                default -> {}
            }
        }
    }

    /** Discards all items, and those that are being read. Call it after any other change of the group's items. */
    public void clear() {
        generation = new Object();
    }

    private int slotOf(byte[] key) {
        return Math.floorMod(Arrays.hashCode(key), reads.length());
    }
}
