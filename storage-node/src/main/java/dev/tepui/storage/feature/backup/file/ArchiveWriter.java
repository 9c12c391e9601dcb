package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Writes a group's part of an archive. Rewriting an object is harmless, and so are two concurrent writers that both
 * believe that they lead the group. Thread-safe. Every method blocks until the object store has stored the data, and
 * throws {@link dev.tepui.storage.objectstore.ObjectStoreException} on failure.
 */
public final class ArchiveWriter {
    private final MeasuredStore store;
    private final Archive archive;
    private final int group;
    private final GroupDirectory directory;

    /** Creates a writer for a group of the pool that owns the archive. */
    public ArchiveWriter(ObjectStore store, Archive archive, int group) {
        this.store = new MeasuredStore(store, FileNames.directory(archive, group));
        this.archive = archive;
        this.group = group;
        this.directory = new GroupDirectory(this.store, archive, group);
    }

    /**
     * Starts a full copy.
     *
     * @param keys the table's key codec
     * @param from all changes up to this position had been applied when reading started; later ones must be added to
     *     the archive
     * @param attempt random, so that concurrent copies write different objects
     */
    public FullCopy copy(KeyCodec keys, Position from, UUID attempt) {
        return new FullCopy(directory, keys, from, attempt);
    }

    /**
     * Writes changes as one object of about their size, which is a few MiB at most.
     *
     * @param after the end of the previous object, or an earlier position
     * @param upTo the changes are complete from {@code after} up to this position
     * @param lastMillis all changes before this time, in epoch milliseconds, are among these or earlier ones; 0 if
     *     unknown
     */
    public void changes(Position after, Position upTo, long lastMillis, List<Change> changes) {
        // Backfill records for a new index are not changes, and the full copy already has their items.
        List<Change> written = changes.stream()
                .filter(change -> change.cause() != Change.Cause.BACKFILL)
                .toList();
        BinaryWriter out = new BinaryWriter(1 << 16);
        out.putList(written, change -> ChangeCodec.put(out, archived(change)));
        directory.write(new ArchiveFile.Changes(after, upTo, lastMillis), out);
    }

    /** The size of the group's files; empty until they have been listed. Does not block. */
    public OptionalLong bytes() {
        return store.bytes();
    }

    /** The files that the group has written so far. */
    public GroupFiles files() {
        return directory.list();
    }

    /**
     * The files that can be deleted, in the required order, so that no remaining file ever depends on a deleted one.
     * Keeps the files that groups split from this one still need.
     *
     * @param layout the groups' current hash ranges
     * @param earliestMillis the earliest recovery point that is still needed, including by jobs that read the archive,
     *     in epoch milliseconds
     */
    public List<ArchiveFile> obsolete(GroupLayout layout, long earliestMillis) {
        GroupLineage lineage =
                new GroupLineage(store, new Archive(archive.pool(), archive.table(), archive.name(), layout));
        return lineage.files(group).obsolete(lineage.firstNeeded(group, earliestMillis));
    }

    /**
     * Deletes {@link #obsolete} files in the given order. A locked full copy stays usable, and only the files that it
     * does not need are deleted.
     */
    public void delete(List<ArchiveFile> files) {
        for (ArchiveFile file : files) {
            boolean isLocked = !directory.tryDelete(file);
            if (isLocked && file instanceof ArchiveFile.Copy oldest) {
                delete(files().obsolete(oldest));
                return;
            }
            if (isLocked && file instanceof ArchiveFile.Changes) {
                // The remaining changes are younger, so they are locked too.
                return;
            }
        }
    }

    private Change archived(Change change) {
        if (archive.hasUndoLog() && change.oldItem() == null && change.kind() != Change.Kind.INSERT) {
            throw new IllegalArgumentException("no old item in the change at " + change.position());
        }
        if (change.newItem() == null && change.kind() != Change.Kind.REMOVE) {
            throw new IllegalArgumentException("no item in the change at " + change.position());
        }
        return new Change(
                change.position(),
                change.atMillis(),
                change.kind(),
                change.cause(),
                change.hash(),
                change.key(),
                archive.hasUndoLog() ? change.oldItem() : null,
                change.newItem(),
                change.afterMillis());
    }
}
