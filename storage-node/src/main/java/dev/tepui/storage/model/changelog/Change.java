package dev.tepui.storage.model.changelog;

import dev.tepui.storage.model.item.Bytes;

/**
 * The change log record of one change to an item.
 *
 * @param atMillis the time when the write was proposed, in epoch milliseconds by the proposer's clock; not necessarily
 *     monotonic
 * @param hash the hash of the item's partition key
 * @param key the item's key in its table, as in {@code command.ItemKey}
 * @param oldItem the old image in the value encoding; null if the item did not exist or no consumer needed the image
 * @param newItem the new image in the value encoding; null if the item does not exist or no consumer needed the image
 * @param afterMillis the change took effect after this time and before the next time that its group marked, see
 *     {@code command.Command.MarkTime}. All changes of a transaction use the coordinator's time. 0 if no time was
 *     marked
 * @param origin the region that wrote a replicated change; null for local changes and below pool version 10
 */
public record Change(
        Position position,
        long atMillis,
        Kind kind,
        Cause cause,
        int hash,
        Bytes key,
        Bytes oldItem,
        Bytes newItem,
        long afterMillis,
        String origin) {
    /** A change without an origin. */
    public Change(
            Position position,
            long atMillis,
            Kind kind,
            Cause cause,
            int hash,
            Bytes key,
            Bytes oldItem,
            Bytes newItem,
            long afterMillis) {
        this(position, atMillis, kind, cause, hash, key, oldItem, newItem, afterMillis, null);
    }

    /** What happened to the item. */
    public enum Kind {
        /** The item was created. */
        INSERT,
        /** The item's attributes changed. */
        MODIFY,
        /** The item was deleted. */
        REMOVE
    }

    /** The cause of a change. */
    public enum Cause {
        /** A client write. */
        CLIENT,
        /** The item expired. */
        EXPIRY,
        /**
         * The item did not change. Either it existed before the capture began and is recorded as it is, or its current
         * version must be sent to other regions. In the latter case the record has no images, and is a REMOVE if there
         * is no item.
         */
        BACKFILL,
        /** A write replicated from another region. */
        REPLICATION,
        /** A write of a live migration, from its source table. From pool version 12. */
        MIGRATION
    }

    /**
     * Whether the change must be sent to other regions. That excludes changes received from them, and backfill records
     * with an item, which are meant for an index or a sink.
     */
    public boolean concernsOtherRegions() {
        return cause != Cause.REPLICATION && (cause != Cause.BACKFILL || newItem == null);
    }

    /** The size of the images in memory. */
    public int imageBytes() {
        return length(oldItem) + length(newItem);
    }

    private static int length(Bytes bytesOrNull) {
        return bytesOrNull == null ? 0 : bytesOrNull.array().length;
    }
}
