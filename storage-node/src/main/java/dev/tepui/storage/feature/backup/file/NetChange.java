package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.item.Bytes;

/**
 * The net change of an item between two points in time. The two images are never both null, but they may be equal.
 *
 * @param position as in {@link ArchivedItem}
 * @param before the item at the first point in time, in the value encoding; null if it did not exist
 * @param after the item at the second point in time; null if it did not exist
 * @param atMillis the time of its last write before the second point in time, in epoch milliseconds by a node's clock
 * @param isSuperseded whether it has changed again after the second point in time, as far as the reader has checked
 */
public record NetChange(Bytes position, Bytes before, Bytes after, long atMillis, boolean isSuperseded) {}
