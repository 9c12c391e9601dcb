package dev.tepui.storage.background.migration.source;

import dev.tepui.storage.model.item.Item;

/**
 * A record of the source's stream.
 *
 * @param newImage the whole item after the change; null for a deletion
 * @param atMillis the approximate time of the change, by the source's clock
 * @param isExpiry whether the source's time to live deleted the item
 */
public record SourceChange(Item key, Item newImage, long atMillis, boolean isExpiry) {}
