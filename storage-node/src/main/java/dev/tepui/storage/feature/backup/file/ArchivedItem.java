package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.item.Bytes;

/**
 * An item of a table at a point in time, as read from an archive.
 *
 * @param position the item's hash in that table, followed by its key, which is identical in every table with the same
 *     key schema; see {@code encoding.KeyCodec.Key}
 * @param item the item in the value encoding
 */
public record ArchivedItem(Bytes position, Bytes item) {}
