package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.objectstore.ObjectStore;

/**
 * Reads a group's part of an archive. Memory use is independent of the table's size and write volume, because a full
 * copy is already ordered and changes are sorted on disk. Thread-safe. An interrupted thread soon gets an
 * {@link dev.tepui.storage.objectstore.ObjectStoreException}.
 */
public final class ArchiveReader {
    private final ObjectStore store;
    private final ScratchSpace.Factory scratch;
    private final KeyCodec.Range range;

    /** Creates a reader for the pool's object store. */
    public ArchiveReader(ObjectStore store, ScratchSpace.Factory scratch) {
        this(store, scratch, ItemHistory.ALL);
    }

    /** Creates a reader that returns only the items in a range, and skips the other objects of a full copy. */
    public ArchiveReader(ObjectStore store, ScratchSpace.Factory scratch, KeyCodec.Range range) {
        this.range = range;
        this.store = store;
        this.scratch = scratch;
    }

    /**
     * The group's items at a point in time, ordered by hash and key.
     *
     * @param atMillis changes before this time are included; a recovery point that the groups had archived when they
     *     reported {@link Archive#ends}
     */
    public ArchiveCursor<ArchivedItem> items(Archive archive, int group, long atMillis) {
        ItemHistory history = new ItemHistory(store, archive, group, range, scratch);
        try {
            history.sort(atMillis, atMillis);
            return history.items();
        } catch (RuntimeException failure) {
            history.close();
            throw failure;
        }
    }

    /**
     * The group's items that were written between two points in time, ordered by hash and key. An item that existed at
     * neither point is omitted.
     *
     * @param fromMillis changes before this time are excluded
     * @param toMillis as in {@link #items}
     */
    public ArchiveCursor<NetChange> changes(Archive archive, int group, long fromMillis, long toMillis) {
        ItemHistory history = new ItemHistory(store, archive, group, range, scratch);
        try {
            history.sort(fromMillis, toMillis);
            return history.changes();
        } catch (RuntimeException failure) {
            history.close();
            throw failure;
        }
    }
}
