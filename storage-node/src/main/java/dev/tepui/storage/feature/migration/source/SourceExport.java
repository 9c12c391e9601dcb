package dev.tepui.storage.feature.migration.source;

import dev.tepui.storage.model.item.Item;
import java.util.List;

/** A full export of a table. Thread-safe. Every method blocks and throws {@link SourceException} on failure. */
public interface SourceExport {
    /** Reads the items of one data file, always in the same order. Not thread-safe. */
    interface Items extends AutoCloseable {
        /** Returns the next items, about 1 MB of them; empty at the end of the file. */
        List<Item> next();

        @Override
        void close();
    }

    /** Returns the ARN of the exported table. */
    String tableArn();

    /** Returns the ID of the exported table, or null if the manifest has none. */
    String tableId();

    /** Returns the point in time of the export, in epoch milliseconds. */
    long exportMillis();

    /** Returns the number of items in all files. */
    long itemCount();

    /** Returns the number of data files. Their order is stable. */
    int files();

    /** Opens a data file, and skips the items that an earlier attempt has loaded. */
    Items open(int file, long skippedItems);
}
