package dev.tepui.storage.model.changelog;

import java.util.List;

/**
 * How far a group is with copying a table to the object store, as the group itself keeps it.
 *
 * @param table its number
 * @param archive the archive's name
 * @param copied all changes up to this are in the store
 * @param firstMillis the first moment of which the archive holds the group's items; 0 while they are being copied
 * @param lastMillis the last one, both epoch milliseconds and whole seconds; 0 while there is none
 * @param items how many items there were when the newest full copy began
 * @param bytes the size of what it holds, by DynamoDB's arithmetic
 * @param gaps the recovery points that the last check of the object store found unrestorable, in ascending order
 */
public record ArchiveProgress(
        int table,
        String archive,
        Position copied,
        long firstMillis,
        long lastMillis,
        long items,
        long bytes,
        List<ArchiveGap> gaps) {
    /** Progress without known gaps. */
    public ArchiveProgress(
            int table, String archive, Position copied, long firstMillis, long lastMillis, long items, long bytes) {
        this(table, archive, copied, firstMillis, lastMillis, items, bytes, List.of());
    }

    /** The same progress with the result of another check. */
    public ArchiveProgress with(List<ArchiveGap> found) {
        return new ArchiveProgress(table, archive, copied, firstMillis, lastMillis, items, bytes, found);
    }

    /**
     * All that is known when this is noted after something else: two nodes that think they lead the group may both have
     * copied, and neither makes undone what the other has done.
     */
    public ArchiveProgress after(ArchiveProgress before) {
        // Who knows of no full copy cannot tell how many items there are.
        ArchiveProgress counted = firstMillis == 0 ? before : this;
        return new ArchiveProgress(
                table,
                archive,
                copied.isAfter(before.copied) ? copied : before.copied,
                firstMillis == 0 || before.firstMillis == 0
                        ? Math.max(firstMillis, before.firstMillis)
                        : Math.min(firstMillis, before.firstMillis),
                Math.max(lastMillis, before.lastMillis),
                counted.items,
                counted.bytes,
                before.gaps);
    }

    /** The name under which groups keep changes for an archive. */
    public static String captureOf(String archive) {
        return "archive " + archive;
    }
}
