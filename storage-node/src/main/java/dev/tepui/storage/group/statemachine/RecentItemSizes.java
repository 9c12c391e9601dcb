package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.BinaryReader;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Estimates the size of the items that a group's writes currently touch, by table. An estimate rises at once and falls
 * gradually. It affects only admission, never a result. One thread writes; any thread may read.
 */
final class RecentItemSizes {
    /** Tables whose numbers differ by a multiple of this share an estimate, which bounds the memory. */
    private static final int SLOTS = 1024;

    /** An estimate falls by this fraction of its distance to a smaller item. */
    private static final int DECAY_DIVISOR = 8;

    private final AtomicIntegerArray estimates = new AtomicIntegerArray(SLOTS);

    /** Records the items in a batch. */
    void record(WriteBatch batch) {
        for (WriteBatch.Change change : batch.changes()) {
            if (change instanceof WriteBatch.Put(var family, var key, var value)) {
                record(family, key, value);
            }
        }
    }

    /** Records a stored value if it is an item. */
    void record(Family family, byte[] key, byte[] valueOrNull) {
        if (family == Family.ITEMS && valueOrNull != null) {
            int slot = Math.floorMod(new BinaryReader(key).getInt(), SLOTS);
            int excess = Math.max(0, estimates.get(slot) - valueOrNull.length);
            estimates.lazySet(slot, valueOrNull.length + excess - Math.ceilDiv(excess, DECAY_DIVISOR));
        }
    }

    /** Returns 0 until an item of the table has been recorded. */
    int bytes(int table) {
        return estimates.get(Math.floorMod(table, SLOTS));
    }
}
