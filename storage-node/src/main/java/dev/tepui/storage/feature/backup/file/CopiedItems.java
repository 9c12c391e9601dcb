package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;

/** Iterates in order over the items of a full copy that fall in a key range, and verifies that none is missing. */
final class CopiedItems {
    /** A seek reads several objects, so it pays only if it skips at least this many. */
    private static final int SKIPPED_OBJECTS_MIN = 16;

    private final GroupDirectory directory;
    private final ArchiveFile.Copy copy;
    private final KeyCodec.Range range;
    private final int objects;
    private final long items;
    private int opened;
    private long read;
    private BinaryReader content = new BinaryReader(new byte[0]);
    private Bytes last;

    CopiedItems(GroupDirectory directory, ArchiveFile.Copy copy, KeyCodec.Range range) {
        this.directory = directory;
        this.copy = copy;
        this.range = range;
        BinaryReader manifest = directory.read(copy);
        this.objects = (int) manifest.getVarint();
        this.items = manifest.getVarint();
    }

    /** Returns whether the listing contains every object of the copy. */
    boolean isFullyListedIn(GroupFiles files) {
        return files.items().stream().filter(some -> some.areOf(copy)).count() == objects;
    }

    /** Returns the next item, or null at the end. Must not be called again after it has returned null. */
    ArchivedItem next() {
        ArchivedItem item = read();
        if (read == 1 && isBefore(item)) {
            seek(range.from());
        }
        while (isBefore(item)) {
            item = read();
        }
        return item != null && item.position().compareTo(range.to()) < 0 ? item : null;
    }

    private boolean isBefore(ArchivedItem item) {
        return item != null && item.position().compareTo(range.from()) < 0;
    }

    /** May skip items before a position. Hashes are distributed evenly, so they show how many objects lie between. */
    void skipTowards(Bytes position) {
        long hashes = KeyCodec.hashOf(range.to()) - KeyCodec.hashOf(range.from()) + 1L;
        if (last != null
                && (long) objects * (KeyCodec.hashOf(position) - KeyCodec.hashOf(last))
                        >= SKIPPED_OBJECTS_MIN * hashes) {
            seek(position);
        }
    }

    /** Seeks to the last object that starts at or before a position, unless that is the current one. */
    private void seek(Bytes position) {
        int first = opened - 1;
        int end = objects;
        while (end - first > 1) {
            int middle = (first + end) >>> 1;
            boolean isAfter = new Bytes(open(middle).getBytes()).compareTo(position) > 0;
            first = isAfter ? first : middle;
            end = isAfter ? middle : end;
        }
        if (first >= opened) {
            opened = first;
            content = new BinaryReader(new byte[0]);
            // The number of skipped items is unknown.
            read = Long.MIN_VALUE;
        }
    }

    private ArchivedItem read() {
        while (content.remaining() == 0) {
            if (opened == objects) {
                if (read >= 0 && read != items) {
                    throw directory.damaged(copy, "it has " + read + " items instead of " + items);
                }
                return null;
            }
            content = open(opened);
            opened++;
        }
        try {
            ArchivedItem item = new ArchivedItem(new Bytes(content.getBytes()), new Bytes(content.getBytes()));
            if (last != null && last.compareTo(item.position()) >= 0) {
                throw new EncodingException("items out of order");
            }
            last = item.position();
            read++;
            return item;
        } catch (EncodingException e) {
            throw directory.damaged(new ArchiveFile.Items(copy.from(), copy.attempt(), opened - 1), e.getMessage());
        }
    }

    private BinaryReader open(int object) {
        return directory.read(new ArchiveFile.Items(copy.from(), copy.attempt(), object));
    }
}
