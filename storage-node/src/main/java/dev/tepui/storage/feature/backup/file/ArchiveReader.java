package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.function.Consumer;
import java.util.function.Function;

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
        return open(archive, group, atMillis, history -> history.items(atMillis, archive.hasUndoLog()));
    }

    /**
     * The group's items that were written between two points in time, ordered by hash and key. An item that existed at
     * neither point is omitted.
     *
     * @param fromMillis changes before this time are excluded
     * @param toMillis as in {@link #items}
     */
    public ArchiveCursor<NetChange> changes(Archive archive, int group, long fromMillis, long toMillis) {
        return changes(archive, group, fromMillis, toMillis, toMillis);
    }

    /** The same changes, each of which also reports whether its item has changed again before {@code untilMillis}. */
    public ArchiveCursor<NetChange> changes(
            Archive archive, int group, long fromMillis, long toMillis, long untilMillis) {
        return open(archive, group, fromMillis, history -> history.changes(fromMillis, toMillis, untilMillis));
    }

    /** Visits every change between two points in time, newest first. It reads no full copy. */
    public void visitBackwards(Archive archive, int group, long fromMillis, long toMillis, Consumer<Change> visitor) {
        new ChangeFiles(store, archive, group, range, fromMillis).visitBackwards(toMillis, visitor);
    }

    private <T> ArchiveCursor<T> open(
            Archive archive, int group, long fromMillis, Function<ItemHistory, ArchiveCursor<T>> read) {
        ItemHistory history = new ItemHistory(new ChangeFiles(store, archive, group, range, fromMillis), scratch);
        try {
            return read.apply(history);
        } catch (RuntimeException failure) {
            history.close();
            throw failure;
        }
    }
}
