package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.util.List;

/** The items of a migration's target. Thread-safe. Every method blocks, and is safe to repeat after a failure. */
interface TargetItems {
    /**
     * Items in the order of their positions.
     *
     * @param items possibly none, even if more follow
     * @param next the cursor of the next page; null at the end
     */
    record Page(List<Item> items, Bytes next) {}

    /** Applies writes in any order. For each item, the write with the greatest version wins. */
    void write(List<MigrationWrite> writes) throws InterruptedException;

    /** Reads items with strong consistency, in the order of the keys; null for an absent item. */
    List<Item> get(List<Item> keys) throws InterruptedException;

    /** Reads the page after a cursor, or the first page for null. */
    Page scan(Bytes afterOrNull) throws InterruptedException;
}
