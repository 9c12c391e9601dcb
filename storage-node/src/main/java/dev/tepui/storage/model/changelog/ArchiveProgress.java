package dev.tepui.storage.model.changelog;

import java.util.List;
import java.util.stream.Stream;

/**
 * A group's progress in archiving a table to the object store, as stored in the group.
 *
 * @param table the table's number
 * @param archive the archive's name
 * @param copied the position up to which all changes are in the object store
 * @param firstMillis the first recovery point for the group's items; 0 while they are being copied
 * @param lastMillis the last recovery point, or 0 if there is none; both are epoch milliseconds and whole seconds
 * @param items the number of items when the newest full copy began
 * @param bytes the size of the archived items according to DynamoDB's size rules
 * @param gaps the recovery points that the last check of the object store found unrestorable, in ascending order
 * @param skipped the latest changes that were discarded before they were archived
 */
public record ArchiveProgress(
        int table,
        String archive,
        Position copied,
        long firstMillis,
        long lastMillis,
        long items,
        long bytes,
        List<ArchiveGap> gaps,
        Skip skipped) {
    private static final long SECOND_MILLIS = 1_000;

    /** A range of the change log, from {@code after} (exclusive) to {@code upTo} (inclusive). */
    public record Skip(Position after, Position upTo) {
        /** No change has been skipped. */
        public static final Skip NONE = new Skip(Position.START, Position.START);
    }

    /** Progress without known gaps. */
    public ArchiveProgress(
            int table, String archive, Position copied, long firstMillis, long lastMillis, long items, long bytes) {
        this(table, archive, copied, firstMillis, lastMillis, items, bytes, List.of(), Skip.NONE);
    }

    /** The same progress with the result of another check. */
    public ArchiveProgress with(List<ArchiveGap> found) {
        return new ArchiveProgress(table, archive, copied, firstMillis, lastMillis, items, bytes, found, skipped);
    }

    /** Whether changes have been skipped, and archiving has not resumed after them yet. */
    public boolean isInterrupted() {
        return skipped.upTo().isAfter(copied);
    }

    /** Whether the newest recovery points cannot be restored until the group has a new full copy. */
    public boolean hasOpenGap() {
        return gaps.stream().anyMatch(ArchiveGap::isOpen);
    }

    /** Returns the progress after a range of changes has been discarded. The recovery points so far stay. */
    public ArchiveProgress skipping(Skip range) {
        List<ArchiveGap> opened = hasOpenGap()
                ? gaps
                : Stream.concat(gaps.stream(), Stream.of(new ArchiveGap(lastMillis + SECOND_MILLIS, ArchiveGap.OPEN)))
                        .toList();
        Skip whole = isInterrupted() ? new Skip(skipped.after, range.upTo) : range;
        return new ArchiveProgress(table, archive, copied, firstMillis, lastMillis, items, bytes, opened, whole);
    }

    /**
     * Merges this progress into an earlier one. Two nodes that both consider themselves the leader may have archived
     * data, and neither must undo the other's progress.
     */
    public ArchiveProgress after(ArchiveProgress before) {
        if (before.skipped.upTo.isAfter(copied)) {
            // The report is older than the skip, whose range refers to the progress at that time.
            return before;
        }
        // A report without a full copy has no item count.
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
                before.gaps,
                before.skipped);
    }

    /** The name of the capture that retains changes for an archive. */
    public static String captureOf(String archive) {
        return "archive " + archive;
    }
}
