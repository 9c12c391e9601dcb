package dev.tepui.storage.background.migration.source;

import dev.tepui.storage.model.item.Item;

/**
 * A record of the source's stream.
 *
 * @param newImage the whole item after the change; null for a deletion
 * @param atMillis the approximate time of the change, by the source's clock
 * @param isExpiry whether the source's time to live deleted the item
 * @param precedesCopy whether the follower has read it only because it had no position in the shard, and it is older
 *     than the copy
 */
public record SourceChange(Item key, Item newImage, long atMillis, boolean isExpiry, boolean precedesCopy) {
    /** Creates a change as the source returns it. */
    public SourceChange(Item key, Item newImage, long atMillis, boolean isExpiry) {
        this(key, newImage, atMillis, isExpiry, false);
    }

    /** Returns the change with {@link #precedesCopy} set. */
    public SourceChange precedingCopy() {
        return new SourceChange(key, newImage, atMillis, isExpiry, true);
    }
}
