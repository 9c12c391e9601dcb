package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.List;

/** Counts the items in an archive, usually without reading its full copies. */
public record ArchivedItemCounter(ObjectStore store, ScratchSpace.Factory scratch) {
    /**
     * Returns the item count at a point in time. Blocks.
     *
     * @param atBeginning for each group, its statistics at the start of one of its full copies. After a split, only
     *     their sum is exact
     */
    public long at(Archive archive, List<Long> atBeginning, long atMillis) {
        long items = 0;
        for (int group = 0; group < atBeginning.size(); group++) {
            GroupDirectory directory = new GroupDirectory(store, archive, group);
            GroupFiles files = directory.list();
            if (files.copies().size() > 1) {
                // Two leaders have made a copy, and it is unknown which of them has reported the count.
                return read(archive, atBeginning.size(), atMillis);
            }
            items += atBeginning.get(group) + (files.copies().isEmpty() ? 0 : difference(directory, files, atMillis));
        }
        return items;
    }

    private long read(Archive archive, int groups, long atMillis) {
        ArchiveReader reader = new ArchiveReader(store, scratch);
        long items = 0;
        for (int group = 0; group < groups; group++) {
            try (ArchiveCursor<ArchivedItem> cursor = reader.items(archive, group, atMillis)) {
                while (cursor.next() != null) {
                    items++;
                }
            }
        }
        return items;
    }

    /** The changes before the copy count too, because an undo log can roll them back. */
    private static long difference(GroupDirectory directory, GroupFiles files, long atMillis) {
        long items = 0;
        Position counted = files.copies().getFirst().from();
        Position done = Position.START;
        for (ArchiveFile.Changes some : files.changes()) {
            if (some.upTo().isAfter(done)) {
                items += difference(directory, some, done, counted, atMillis);
                done = some.upTo();
            }
        }
        return items;
    }

    private static long difference(
            GroupDirectory directory, ArchiveFile.Changes file, Position done, Position counted, long atMillis) {
        BinaryReader content = directory.read(file);
        long difference = 0;
        try {
            for (long left = content.getVarint(); left > 0; left--) {
                Change change = ChangeCodec.get(content);
                boolean isCounted = !change.position().isAfter(counted);
                boolean belongs = change.afterMillis() < atMillis;
                if (change.position().isAfter(done) && isCounted != belongs) {
                    difference += (belongs ? 1 : -1)
                            * switch (change.kind()) {
                                case INSERT -> 1;
                                case MODIFY -> 0;
                                case REMOVE -> -1;
                            };
                }
            }
            return difference;
        } catch (EncodingException e) {
            throw directory.damaged(file, e.getMessage());
        }
    }
}
