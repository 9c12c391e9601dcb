package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.objectstore.ObjectStoreException;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Receives archiving events for tables. Implementations must be thread-safe and non-blocking. */
public interface ArchiveObserver {
    /** Reports that items or changes of a table were stored; {@code bytes} is their uncompressed size. */
    void copied(String table, long bytes);

    /** Reports a failed copy, which will be retried. The reason is null if the object store is not the cause. */
    void failed(String table, ObjectStoreException.Kind reason);

    /** Reports that a table has a new gap in its recovery window, or that a backup of it was aborted. */
    void restarted(String table);

    /**
     * Reports the size of a group's part of a table's continuous archive, until the result is run.
     *
     * @param bytes empty while the size is unknown
     */
    Runnable track(String table, int group, Supplier<OptionalLong> bytes);
}
