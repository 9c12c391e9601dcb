package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.group.store.Store;

/** Temporary space on the local disk for sorting data that does not fit in memory. */
public interface ScratchSpace extends AutoCloseable {
    /** Creates scratch spaces. Thread-safe. Throws {@link dev.tepui.storage.group.store.StoreException}. */
    interface Factory {
        /** Opens a new, empty scratch space. */
        ScratchSpace open();
    }

    /** Returns the store backed by this space. */
    Store store();

    /** Deletes the space and its contents. */
    @Override
    void close();
}
