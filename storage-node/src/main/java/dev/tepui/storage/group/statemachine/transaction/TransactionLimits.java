package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;

/**
 * Limits the memory and time of a group's part of a transaction: the item bytes that it holds until all its actions are
 * applied, and the values that it decodes. Tiny actions can change large items, so the request's size bounds neither.
 *
 * <p>A write counts as if the table had a stream with both images, because one may be enabled between the prepare and
 * the commit. The counts decide results on every replica: never change them.
 */
final class TransactionLimits implements PointView {

    /** DynamoDB limits a transaction's items to 4 MB. No transaction within that limit is rejected here. */
    static final Reply TOO_LARGE = new Reply.Rejected(
            Reply.Rejected.Kind.VALIDATION, "The aggregate size of the items in the transaction cannot exceed 4MB");

    private static final long MAX_BYTES = 40L << 20;

    private static final long DECODED_MAX_BYTES = 4L << 20;

    /** Long strings and binaries decode quickly, so an item counts at most this much for each value. */
    private static final long DECODED_BYTES_PER_VALUE = 8;

    /** Shorter values are not counted as decoded. They include those that are no items, such as version timestamps. */
    private static final int DECODED_MIN_BYTES = 4 << 10;

    private static final byte[] NO_ITEM = {};

    /** A reply is encoded, sent and decoded. */
    private static final int COPIES_OF_A_REPLY = 4;

    private final PointView state;
    private byte[] oldItem = NO_ITEM;
    private long decodedBytes;
    private long bytes;

    TransactionLimits(PointView state) {
        this.state = state;
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        byte[] value = state.get(family, key);
        if (family == Family.ITEMS && value != null) {
            oldItem = longer(oldItem, value);
        }
        return value;
    }

    /** Counts an action that has read the state through this view. Returns false if the part is now too large. */
    boolean tryAdd(Command.OfItem action, WriteBatch writes, Reply outcome) {
        byte[] newItem = NO_ITEM;
        for (WriteBatch.Change change : writes.changes()) {
            if (change instanceof WriteBatch.Put put && put.family() == Family.ITEMS) {
                // The others are local index entries, which are no larger and have no change record.
                newItem = longer(newItem, put.value());
                bytes += put.value().length;
            }
        }
        if (outcome instanceof Reply.ConditionFailed(var item) && item != null) {
            int replyBytes = COPIES_OF_A_REPLY * item.array().length;
            state.retain(replyBytes);
            bytes += replyBytes;
        } else if (!writes.changes().isEmpty()) {
            bytes += oldItem.length + newItem.length;
        }
        if (!isPlainDelete(action)) {
            decodedBytes += Math.max(decodedBytes(oldItem), decodedBytes(newItem));
        }
        oldItem = NO_ITEM;
        return bytes <= MAX_BYTES && decodedBytes <= DECODED_MAX_BYTES;
    }

    private static boolean isPlainDelete(Command.OfItem action) {
        return action instanceof Command.DeleteItem(var write)
                && write.condition() == null
                && write.indexes() == null
                && write.globalIndexes().isEmpty();
    }

    private static long decodedBytes(byte[] item) {
        return item.length < DECODED_MIN_BYTES
                ? 0
                : Math.min(ItemCodec.sizeBytes(item), DECODED_BYTES_PER_VALUE * ItemCodec.valueCount(item));
    }

    private static byte[] longer(byte[] one, byte[] other) {
        return other.length > one.length ? other : one;
    }
}
