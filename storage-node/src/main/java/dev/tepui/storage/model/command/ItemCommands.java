package dev.tepui.storage.model.command;

import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import java.util.Collections;
import java.util.List;

/** Declares the {@link Command}s that write single items. */
public sealed interface ItemCommands permits Command {
    /** An operation on one item, either as a request of its own or as an action of a transaction. */
    sealed interface OfItem extends DataCommand {
        /** The target item and the write's condition. */
        ItemWrite write();
    }

    /** Stores an item, replacing any with the same key. {@code item} is in the value encoding. */
    record PutItem(ItemWrite write, Bytes item) implements OfItem {}

    /** Removes an item if there is one. */
    record DeleteItem(ItemWrite write) implements OfItem {}

    /**
     * Updates an item, or creates it if there is none. {@code keyItem} holds only the key attributes, in the value
     * encoding, and is the initial content of a new item.
     */
    record UpdateItem(ItemWrite write, Bytes keyItem, Update update) implements OfItem {}

    /** Changes nothing: a transaction's condition on an item that it does not write. */
    record CheckItem(ItemWrite write) implements OfItem {}

    /**
     * A batch of independent client writes, of which some may fail while others succeed. Returns
     * {@code Reply.WrittenAll}. Client retries are deduplicated item by item, in whichever batch they arrive.
     *
     * @param writes writes of this group's items, each of a different item
     */
    record WriteItems(List<OfItem> writes) implements DataCommand {}

    /**
     * Records of a bulk put, applied in order like client writes. Returns {@code Reply.BulkWritten}. From pool version
     * 11.
     *
     * @param puts at least one; all for this group's items of one table, possibly several for the same item
     * @param globalIndexes the global secondary and vector indexes whose usage the reply reports
     * @param origin lets the group skip the records that it has written before; null before pool version 13
     */
    record BulkPutItems(List<PutItem> puts, List<IndexSchema> globalIndexes, BulkOrigin origin) implements DataCommand {
        /** The puts as writes of items. */
        public List<OfItem> writes() {
            return Collections.unmodifiableList(puts);
        }
    }

    /**
     * Identifies the records of a {@link BulkPutItems} by their positions in the input of a part.
     *
     * @param checkpoint the position before which every record of the part has an outcome
     * @param positions one for each put
     */
    record BulkOrigin(String job, int part, long checkpoint, List<Long> positions) {
        private static final int RECORD_BITS = 40;

        /** Returns the position of a record, given the number of its object within the part. */
        public static long position(int object, long record) {
            return (long) object << RECORD_BITS | record;
        }
    }
}
