package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Reply;

/**
 * Counts the item bytes that a group's part of a transaction holds in memory until all its actions are applied. Tiny
 * actions can change large items, so the size of the request does not bound them.
 *
 * <p>A write counts as if the table had a stream with both images, because one may be enabled between the prepare and
 * the commit. The count decides results on every replica: never change it.
 */
final class CopiedBytes implements PointView {

    /** DynamoDB limits a transaction's items to 4 MB. No transaction within that limit is rejected here. */
    static final Reply TOO_LARGE = new Reply.Rejected(
            Reply.Rejected.Kind.VALIDATION, "The aggregate size of the items in the transaction cannot exceed 4MB");

    private static final long MAX_BYTES = 40L << 20;

    /** A reply is encoded, sent and decoded. */
    private static final int COPIES_OF_A_REPLY = 4;

    private final PointView state;
    private long oldItemBytes;
    private long bytes;

    CopiedBytes(PointView state) {
        this.state = state;
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        byte[] value = state.get(family, key);
        if (family == Family.ITEMS && value != null) {
            oldItemBytes = Math.max(oldItemBytes, value.length);
        }
        return value;
    }

    /** Counts an action that has read the state through this view. Returns false if the part is now too large. */
    boolean tryAdd(WriteBatch writes, Reply outcome) {
        long newItemBytes = 0;
        for (WriteBatch.Change change : writes.changes()) {
            if (change instanceof WriteBatch.Put put && put.family() == Family.ITEMS) {
                // The others are local index entries, which are no larger and have no change record.
                newItemBytes = Math.max(newItemBytes, put.value().length);
                bytes += put.value().length;
            }
        }
        if (outcome instanceof Reply.ConditionFailed(var item) && item != null) {
            int replyBytes = COPIES_OF_A_REPLY * item.array().length;
            state.retain(replyBytes);
            bytes += replyBytes;
        } else if (!writes.changes().isEmpty()) {
            bytes += oldItemBytes + newItemBytes;
        }
        oldItemBytes = 0;
        return bytes <= MAX_BYTES;
    }
}
