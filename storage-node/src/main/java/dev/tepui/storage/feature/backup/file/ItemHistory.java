package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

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

    /** The scratch space's families, for the last change of each item before, in and after the period. */
    private static final Family BEFORE = Family.ITEMS;

    private static final Family WITHIN = Family.CHANGES;
    private static final Family AFTER = Family.EXPIRY;

    private final ChangeFiles files;
    private final CopiedItems copied;
    private final ScratchSpace scratch;
    private WriteBatch batch = new WriteBatch();
    private int batchBytes;

    ItemHistory(ChangeFiles files, ScratchSpace.Factory scratch) {
        this.files = files;
        this.copied = files.copy();
        this.scratch = scratch.open();
    }

    private void put(Family family, Change change, Bytes itemOrNull) {
        byte[] value = new BinaryWriter(16 + change.imageBytes())
                .putLong(change.atMillis())
                .putOptional(itemOrNull)
                .toByteArray();
        batch.put(family, ChangeFiles.positionOf(change).array(), value);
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

    /** Sorts the changes, and returns the items at a point in time. */
    ArchiveCursor<ArchivedItem> items(long atMillis, boolean hasUndoLog) {
        List<ChangeChain.Link> undone = hasUndoLog ? files.upTo(ChangeChain.ALL) : List.of();
        for (ChangeChain.Link link : files.upTo(atMillis)) {
            for (Change change : files.read(link)) {
                if (change.afterMillis() < atMillis) {
                    put(BEFORE, change, change.newItem());
                }
            }
        }
        for (ChangeChain.Link link : undone.reversed()) {
            for (Change change : files.read(link).reversed()) {
                if (change.afterMillis() >= atMillis) {
                    put(BEFORE, change, change.oldItem());
                }
            }
        }
        flush();
        return new Items();
    }

    /**
     * Returns the net changes in a period. Of the earlier changes, it sorts only those of the items that it returns.
     */
    ArchiveCursor<NetChange> changes(long fromMillis, long toMillis, long untilMillis) {
        Set<ChangeChain.Link> earlier = Collections.newSetFromMap(new IdentityHashMap<>());
        List<ChangeChain.Link> links = files.upTo(untilMillis);
        for (ChangeChain.Link link : links) {
            for (Change change : files.read(link)) {
                if (change.afterMillis() < fromMillis) {
                    earlier.add(link);
                } else if (change.afterMillis() < toMillis) {
                    put(WITHIN, change, change.newItem());
                } else if (change.afterMillis() < untilMillis) {
                    put(AFTER, change, null);
                }
            }
        }
        flush();
        links.stream()
                .filter(earlier::contains)
                .flatMap(link -> files.read(link).stream())
                .filter(change -> change.afterMillis() < fromMillis
                        && scratch.store()
                                        .get(
                                                WITHIN,
                                                ChangeFiles.positionOf(change).array())
                                != null)
                .forEach(change -> put(BEFORE, change, change.newItem()));
        flush();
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
                scratch.store().scan(BEFORE, ALL.from().array(), ALL.to().array(), true);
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
        private final Cursor changes =
                scratch.store().scan(WITHIN, ALL.from().array(), ALL.to().array(), true);
        private ArchivedItem item = items.next();

        @Override
        public NetChange next() {
            for (LastChange change = LastChange.next(changes); change != null; change = LastChange.next(changes)) {
                copied.skipTowards(change.position());
                while (item != null && item.position().compareTo(change.position()) < 0) {
                    item = items.next();
                }
                boolean wasThere = item != null && item.position().equals(change.position());
                if (wasThere || change.item() != null) {
                    return new NetChange(
                            change.position(),
                            wasThere ? item.item() : null,
                            change.item(),
                            change.atMillis(),
                            scratch.store().get(AFTER, change.position().array()) != null);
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
