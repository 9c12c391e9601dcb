package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.model.item.Item;

/**
 * A copied item, a change from the source's stream, or a repair.
 *
 * @param item the whole item; for a deletion, at least its key attributes
 * @param sequence see {@code MigrationVersion}
 */
public record MigrationWrite(Item item, boolean isDeletion, long sequence) {

    public static MigrationWrite put(Item item, long sequence) {
        return new MigrationWrite(item, false, sequence);
    }

    public static MigrationWrite delete(Item key, long sequence) {
        return new MigrationWrite(key, true, sequence);
    }
}
