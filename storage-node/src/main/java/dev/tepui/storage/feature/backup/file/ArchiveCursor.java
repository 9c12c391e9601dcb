package dev.tepui.storage.feature.backup.file;

/**
 * Iterates over the contents of an archive. Must be closed. Not thread-safe. Methods throw
 * {@link dev.tepui.storage.objectstore.ObjectStoreException}, of the kind DAMAGED if the archive is unusable, and
 * {@link dev.tepui.storage.group.store.StoreException} if there is no disk space for sorting.
 */
public interface ArchiveCursor<T> extends AutoCloseable {
    /** The next element, or null at the end. */
    T next();

    @Override
    void close();
}
