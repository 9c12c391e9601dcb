package dev.tepui.storage.model.command;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/** Declares the {@link Command}s that index and delete expired items in a data group. */
public sealed interface ExpiryCommands permits Command {
    /** A command for the expiry of items. */
    sealed interface OfExpiry extends DataCommand {}

    /**
     * Sets a table's TTL attribute. From now on the group tracks when the table's items expire.
     *
     * @param version increases with every change; an outdated version changes nothing
     * @param attribute the TTL attribute, or null to disable TTL
     */
    record SetTimeToLive(int table, long version, String attribute) implements OfExpiry {}

    /**
     * Backfills the expiry index with items that existed before TTL was enabled.
     *
     * @param version the TTL version, as in {@link SetTimeToLive}; if it differs from the group's, nothing changes
     * @param positions the hash and key of all items before {@code through} that may predate the TTL setting and are
     *     not indexed yet
     * @param through the hash and key at which the page ends; null if no item is left
     * @param after the hash and key of the item after which the page starts. If the group has not indexed up to there
     *     because it has been split since, nothing changes. Null for the first page, and while some member may not
     *     support this field
     */
    record IndexExpiries(int table, long version, List<Bytes> positions, Bytes through, Bytes after)
            implements OfExpiry {}

    /**
     * Deletes expired items.
     *
     * @param nowSeconds the current time, epoch seconds; an item whose TTL was extended since the scan is kept
     * @param positions the hash and key of each item
     * @param indexes the table's local secondary indexes, or null if it has none
     * @param maxBytes the remaining items are kept once the deleted ones have reached this size
     */
    record DeleteExpired(int table, long nowSeconds, List<Bytes> positions, LocalIndexes indexes, int maxBytes)
            implements OfExpiry {

        /** The only size before pool version 16. */
        public static final int UNLIMITED = Integer.MAX_VALUE;

        public DeleteExpired(int table, long nowSeconds, List<Bytes> positions, LocalIndexes indexes) {
            this(table, nowSeconds, positions, indexes, UNLIMITED);
        }
    }
}
