package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Copies the potentially large parts of a group's state to the group that a split will create: request outcomes,
 * transaction records and item collections. It works in short steps, between which the parent applies other entries.
 *
 * <p>Invariant: behind the copy's position, the child's records equal the parent's. Nothing reads them before the
 * split. The position is only in memory, so a replica starts over after a restart, and the replicas of a group may be
 * at different positions. All have the same records after {@link #finish}. Belongs to the parent's applying thread.
 */
final class SplitCopy {
    /** The work of a step, which takes a few milliseconds at most. */
    private static final int STEP_BYTES = 512 << 10;

    /** Added to the size of each record, because small records cost more per byte. */
    private static final int RECORD_OVERHEAD_BYTES = 256;

    private static final List<Family> FAMILIES = List.of(Family.REQUESTS, Family.TRANSACTIONS, Family.STATISTICS);

    private final Store store;
    private final int parent;
    private final int child;
    private final int firstHash;

    /** The families that are not completely copied. */
    private final Queue<Family> remaining = new ArrayDeque<>(FAMILIES);

    /** The next key to copy in the first remaining family. */
    private byte[] position;

    private SplitCopy(Store store, int parent, int child, int firstHash) {
        this.store = store;
        this.parent = parent;
        this.child = child;
        this.firstHash = firstHash;
        position = StoreLayout.groupFrom(parent);
    }

    /**
     * Deletes the remains of any earlier copy. Every later write of the parent must be reported to {@link #written}.
     */
    static SplitCopy begin(Store store, int parent, int child, int firstHash) {
        WriteBatch remains = new WriteBatch();
        byte[] from = StoreLayout.groupFrom(child);
        byte[] to = StoreLayout.groupTo(child);
        for (Family family : FAMILIES) {
            try (Cursor cursor = store.scan(family, from, to, true)) {
                // A needless range tombstone would slow down the child's reads.
                if (cursor.next()) {
                    remains.deleteRange(family, from, to);
                }
            }
        }
        store.write(remains);
        return new SplitCopy(store, parent, child, firstHash);
    }

    boolean isFor(int group, int hash) {
        return child == group && firstHash == hash;
    }

    /** Copies the next records, and returns whether the copy is complete. */
    boolean advance() {
        WriteBatch copies = new WriteBatch();
        int budget = STEP_BYTES;
        while (budget > 0 && !remaining.isEmpty()) {
            budget -= copy(remaining.element(), budget, copies);
        }
        store.write(copies);
        return remaining.isEmpty();
    }

    /** Copies all remaining records. */
    void finish() {
        while (!remaining.isEmpty()) {
            advance();
        }
    }

    /** Returns how much of the budget it has used. */
    private int copy(Family family, int budget, WriteBatch copies) {
        int bytes = 0;
        try (Cursor cursor = store.scan(family, position, StoreLayout.groupTo(parent), true)) {
            while (cursor.next()) {
                position = cursor.key();
                if (bytes >= budget) {
                    return bytes;
                }
                byte[] value = cursor.value();
                bytes += RECORD_OVERHEAD_BYTES + position.length + value.length;
                if (isInherited(family, position)) {
                    copies.put(family, ofChild(position), value);
                }
            }
        }
        remaining.remove();
        position = StoreLayout.groupFrom(parent);
        return bytes;
    }

    /** Repeats a batch of the parent for the child. */
    void written(WriteBatch batch) {
        WriteBatch copies = new WriteBatch();
        for (WriteBatch.Change change : batch.changes()) {
            if (change instanceof WriteBatch.Put(var family, var key, var value) && isInherited(family, key)) {
                copies.put(family, ofChild(key), value);
            } else if (change instanceof WriteBatch.Delete(var family, var key) && isInherited(family, key)) {
                copies.delete(family, ofChild(key));
            } else if (change instanceof WriteBatch.DeleteRange(var family, var from, var to)
                    && FAMILIES.contains(family)) {
                copies.deleteRange(family, ofChild(from), ofChild(to));
            }
        }
        store.write(copies);
    }

    private boolean isInherited(Family family, byte[] key) {
        return family == Family.STATISTICS
                ? StoreLayout.hashOfItemCollection(key) >= firstHash
                : FAMILIES.contains(family);
    }

    private byte[] ofChild(byte[] key) {
        return StoreLayout.transposed(key, parent, child);
    }
}
