package dev.tepui.storage.feature.migration.source;

import dev.tepui.storage.model.item.Item;

/**
 * A record of the source's stream.
 *
 * @param newImage the whole item after the change; null for a deletion
 * @param atMillis the approximate time of the change, by the source's clock
 * @param isExpiry whether the source's time to live deleted the item
 * @param precedesCopy whether the follower has read it only because it had no position in the shard, and it is older
 *     than the copy
 * @param address identifies the record without item data, as {@code SHARD/SEQUENCE_NUMBER}. The source returns only the
 *     sequence number, and the follower adds the shard
 */
public record SourceChange(
        Item key, Item newImage, long atMillis, boolean isExpiry, boolean precedesCopy, String address) {
    /** Creates a change as the source returns it. */
    public SourceChange(Item key, Item newImage, long atMillis, boolean isExpiry, String sequenceNumber) {
        this(key, newImage, atMillis, isExpiry, false, sequenceNumber);
    }

    /** Returns the change as the follower of a shard delivers it. */
    public SourceChange deliveredFrom(String shardId, boolean isBeforeCopy) {
        return new SourceChange(key, newImage, atMillis, isExpiry, isBeforeCopy, shardId + "/" + address);
    }
}
