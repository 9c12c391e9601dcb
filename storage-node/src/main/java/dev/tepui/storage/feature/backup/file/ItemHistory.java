package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.ObjectStore;
import java.time.Instant;
import java.util.List;

/**
 * Reconstructs a group's items at one point in time, and their net changes up to a second one. Some files may belong to
 * an ancestor group (see {@link GroupLineage}) and hold items of other groups; only hashes that this group owns are
 * used. Not thread-safe.
 *
 * <p>A full copy is read while clients write, so it contains some of the changes after its start position and lacks
 * others. All of these changes are replayed in position order, and the last one of each item wins. Changes up to the
 * first point in time are sorted separately from later ones.
 *
 * <p>With an undo log, the point in time may precede the full copy. The later changes are then undone in reverse order,
 * so that each item ends up as it was before its first such change.
 */
final class ItemHistory implements AutoCloseable {
    static final KeyCodec.Range ALL = KeyCodec.hashes(0, 0xFFFF);
    private static final int BATCH_BYTES = 1 << 20;

    private final GroupLineage lineage;
    private final List<Position> ends;
    private final boolean hasUndoLog;
    private final int group;
    private final KeyCodec.Range range;
    private final ScratchSpace scratch;
    private CopiedItems copied;
    private WriteBatch batch = new WriteBatch();
    private int batchBytes;

    ItemHistory(ObjectStore store, Archive archive, int group, KeyCodec.Range wanted, ScratchSpace.Factory scratch) {
        this.lineage = new GroupLineage(store, archive);
        GroupLayout layout = archive.layout();
        this.ends = archive.ends();
        this.hasUndoLog = archive.hasUndoLog();
        this.group = group;
        this.range = wanted.intersection(KeyCodec.hashes(layout.firstHash(group), layout.lastHash(group)));
        this.scratch = scratch.open();
    }

    /** Reads and sorts the changes before each of the two points in time. */
    void sort(long fromMillis, long toMillis) {
        List<GroupLineage.Stage> stages = lineage.of(group, fromMillis);
        if (stages.isEmpty()) {
            throw lineage.directory(group)
                    .damaged("no full copy is usable for the recovery point " + Instant.ofEpochMilli(fromMillis));
        }
        ChangeChain chain = ChangeChain.of(stages, ends, hasUndoLog ? ChangeChain.ALL : toMillis);
        ChangeChain.Missing missing = chain.missing();
        if (missing != null) {
            throw lineage.directory(missing.group())
                    .damaged("the changes from log index " + missing.after().index() + " to "
                            + missing.upTo().index() + " are missing, and the recovery point "
                            + Instant.ofEpochMilli(toMillis) + " needs them");
        }
        GroupLineage.Stage first = stages.getFirst();
        copied = new CopiedItems(lineage.directory(first.group()), first.copy(), range);
        for (ChangeChain.Link link : ChangeChain.of(stages, ends, toMillis).links()) {
            for (Change change : read(link)) {
                if (change.afterMillis() < toMillis) {
                    put(change.afterMillis() < fromMillis ? Family.ITEMS : Family.CHANGES, change, change.newItem());
                }
            }
        }
        if (hasUndoLog) {
            for (ChangeChain.Link link : chain.links().reversed()) {
                for (Change change : read(link).reversed()) {
                    if (change.afterMillis() >= fromMillis) {
                        put(Family.ITEMS, change, change.oldItem());
                    }
                }
            }
        }
        flush();
    }

    /** Returns the changes of a link that concern the range, in order. A file holds a few MiB. */
    private List<Change> read(ChangeChain.Link link) {
        GroupDirectory directory = lineage.directory(link.stage().group());
        BinaryReader content = directory.read(link.file());
        try {
            List<Change> changes = content.getList(ChangeCodec::get);
            content.expectEnd();
            return changes.stream()
                    .filter(change -> change.position().isAfter(link.after())
                            && !change.position().isAfter(link.stage().upTo()))
                    .filter(change -> isInRange(positionOf(change)))
                    .toList();
        } catch (EncodingException e) {
            throw directory.damaged(link.file(), e.getMessage());
        }
    }

    private boolean isInRange(Bytes position) {
        return position.compareTo(range.from()) >= 0 && position.compareTo(range.to()) < 0;
    }

    private static Bytes positionOf(Change change) {
        return new KeyCodec.Key(change.hash(), change.key()).position();
    }

    private void put(Family family, Change change, Bytes itemOrNull) {
        byte[] value = new BinaryWriter(16 + change.imageBytes())
                .putLong(change.atMillis())
                .putOptional(itemOrNull)
                .toByteArray();
        batch.put(family, positionOf(change).array(), value);
        batchBytes += change.key().array().length + value.length;
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        if (batchBytes > 0) {
            scratch.store().write(batch);
        }
        batch = new WriteBatch();
        batchBytes = 0;
    }

    /** Returns the items at the first point in time. */
    ArchiveCursor<ArchivedItem> items() {
        return new Items();
    }

    /** Returns the net changes between the two points in time. */
    ArchiveCursor<NetChange> changes() {
        return new Changes();
    }

    @Override
    public void close() {
        scratch.close();
    }

    /** The last change of an item. */
    private record LastChange(Bytes position, long atMillis, Bytes item) {
        static LastChange next(Cursor cursor) {
            if (!cursor.next()) {
                return null;
            }
            BinaryReader in = new BinaryReader(cursor.value());
            return new LastChange(new Bytes(cursor.key()), in.getLong(), in.getOptional());
        }
    }

    /** Merges the items of the full copy with the changes; a change replaces the copied item. */
    private final class Items implements ArchiveCursor<ArchivedItem> {
        private final Cursor changes =
                scratch.store().scan(Family.ITEMS, ALL.from().array(), ALL.to().array(), true);
        private LastChange change = LastChange.next(changes);
        private ArchivedItem item = copied.next();

        @Override
        public ArchivedItem next() {
            while (item != null || change != null) {
                int order =
                        item == null ? 1 : change == null ? -1 : item.position().compareTo(change.position());
                ArchivedItem next = order < 0 ? item : new ArchivedItem(change.position(), change.item());
                if (order <= 0) {
                    item = copied.next();
                }
                if (order >= 0) {
                    change = LastChange.next(changes);
                }
                if (next.item() != null) {
                    return next;
                }
            }
            return null;
        }

        @Override
        public void close() {
            changes.close();
            ItemHistory.this.close();
        }
    }

    /** Joins the items at the first point in time with the later changes. */
    private final class Changes implements ArchiveCursor<NetChange> {
        private final Items items = new Items();
        private final Cursor changes = scratch.store()
                .scan(Family.CHANGES, ALL.from().array(), ALL.to().array(), true);
        private ArchivedItem item = items.next();

        @Override
        public NetChange next() {
            for (LastChange change = LastChange.next(changes); change != null; change = LastChange.next(changes)) {
                while (item != null && item.position().compareTo(change.position()) < 0) {
                    item = items.next();
                }
                boolean wasThere = item != null && item.position().equals(change.position());
                if (wasThere || change.item() != null) {
                    return new NetChange(
                            change.position(), wasThere ? item.item() : null, change.item(), change.atMillis());
                }
            }
            return null;
        }

        @Override
        public void close() {
            changes.close();
            items.close();
        }
    }
}
