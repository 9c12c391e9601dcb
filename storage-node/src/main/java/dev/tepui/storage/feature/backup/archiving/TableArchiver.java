package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.archiving.ArchiveThreads.Lane;
import dev.tepui.storage.feature.backup.file.ArchiveInspection;
import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.TaskMonitor;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Maintains one archive of a table in one group, on the group's leader. The progress is stored in the group, so a new
 * leader resumes after a failover and copies again at most what was in flight.
 */
final class TableArchiver {
    /** Larger tables are copied on a separate lane, so that they do not delay small ones. */
    private static final long SMALL_BYTES = 64 << 20;

    /** The cost of reading one change file, expressed as the bytes of items that can be read in the same time. */
    private static final long OBJECT_COST_BYTES = 2 << 20;

    /** Delay until the next step while an operation waits for the archive. */
    private static final long SOON_MILLIS = 200;

    private static final long RETRY_MILLIS = 1_000;

    /** A count of change files that is high enough to force a new full copy. */
    private static final int UNREADABLE = Integer.MAX_VALUE / 2;

    private final ArchiveContext parts;
    private final GroupReader group;
    private final ArchiveWriter writer;
    private final AtomicBoolean copying = new AtomicBoolean();
    /** The number of full copies that have ended, successfully or not. */
    private final AtomicInteger copies = new AtomicInteger();

    private final AtomicInteger objectsSinceCopy = new AtomicInteger();
    private final TaskMonitor monitor;
    private final ArchiveFailureReporter failures;
    private final ArchiveFailureReporter checkFailures;
    private final ArchiveRetention retention;
    private final GapDetector gaps;
    private final Runnable endTracking;
    private volatile ArchivedTable archived;
    private volatile boolean closed;

    /** The last full copy that this node made; null if there is none. */
    private volatile FullCopyWriter.CopyResult copied;

    private volatile boolean hasOpenGap;
    private volatile long copiedAtMillis;
    private volatile long dueAtMillis;

    /** Creates the archiver without any I/O. */
    TableArchiver(ArchiveContext parts, GroupReader group, ArchivedTable archived, TaskMonitor monitor) {
        this.parts = parts;
        this.monitor = monitor;
        this.group = group;
        this.archived = archived;
        this.writer = new ArchiveWriter(
                parts.location().store(),
                parts.archive(
                        archived.table(), archived.archive(), parts.groups().layout()),
                group.group());
        this.failures = new ArchiveFailureReporter(parts, group);
        this.checkFailures = new ArchiveFailureReporter(parts, group);
        this.retention = new ArchiveRetention(parts, writer);
        this.gaps = new GapDetector(parts, group);
        this.endTracking = archived.isContinuous()
                ? parts.observer().track(archived.table().name(), group.group(), this::archiveBytes)
                : () -> {};
        this.copiedAtMillis = parts.scheduler().nowMillis();
    }

    /** The archive of a deleted or replaced table is not that of the table which has its name now. */
    private OptionalLong archiveBytes() {
        return archived.table().generation().isHidden() ? OptionalLong.empty() : writer.bytes();
    }

    ArchivedTable archived() {
        return archived;
    }

    /** Updates the table definition of the same archive. Returns this. */
    TableArchiver update(ArchivedTable changed) {
        if (changed.isMoreUrgentThan(archived)) {
            dueAtMillis = 0;
        }
        archived = changed;
        return this;
    }

    /** Called when the archive is no longer needed or another node leads the group. */
    void close() {
        closed = true;
        endTracking.run();
    }

    long dueAtMillis() {
        return dueAtMillis;
    }

    /** Moves this table behind the others that are due. */
    void postpone() {
        dueAtMillis = parts.scheduler().nowMillis();
    }

    /**
     * Copies changes for one turn, and starts a full copy if one is due.
     *
     * @param goal the position up to which changes are copied
     * @param cut the resolved timestamp that is reached once they are all copied; null if there is no new one
     * @return the archive's new progress; null if the group retains no changes for it
     * @throws ObjectStoreException if the store rejects the changes
     */
    ArchiveProgress advance(Position goal, ResolvedTimestampTracker.ResolvedTimestamp cut) {
        long now = parts.scheduler().nowMillis();
        int table = archived.table().number();
        Capture capture = group.capture(table, archived.archive());
        if (capture == null) {
            dueAtMillis = now + SOON_MILLIS;
            return null;
        }
        ArchiveProgress known = group.progress(table, archived.archive());
        Position passed = capture.progress().passed();
        ArchiveProgress before =
                known == null ? new ArchiveProgress(table, archived.archive(), passed, 0, 0, 0, 0) : known;
        if (before.isInterrupted()) {
            return resume(before);
        }
        if (known == null && TableArchive.hasUndoLog(archived.archive())) {
            // A reader needs every change since the capture began, and must notice if the first ones are missing.
            // The progress is also null if the backup has just ended, and a longer file would then hide changes.
            writer.changes(Position.START, capture.from(), 0, List.of());
        }
        // A new group's changes up to its split are in its parent's part of the archive.
        Position from = passed.isAfter(before.copied()) ? passed : before.copied();
        if (RecoveryEpoch.of(from.index()) < RecoveryEpoch.of(goal.index())) {
            return skipToEpoch(RecoveryEpoch.of(goal.index()), from, before);
        }
        ChangeArchiver.RunResult changes = new ChangeArchiver(parts, group, archived.table(), writer)
                .run(from, goal, cut == null ? 0 : cut.millis());
        objectsSinceCopy.addAndGet(changes.objects());
        int copiesBefore = copies.get();
        FullCopyWriter.CopyResult copy = copied;
        long first = before.firstMillis() == 0 && copy != null ? copy.firstMillis() : before.firstMillis();
        long last =
                changes.complete() && cut != null ? Math.max(before.lastMillis(), cut.millis()) : before.lastMillis();
        ArchiveProgress after = new ArchiveProgress(
                table,
                archived.archive(),
                changes.upTo(),
                first,
                first == 0 || last < first ? 0 : last,
                copy == null ? before.items() : copy.items(),
                copy == null ? before.bytes() : copy.bytes());
        if (first == 0 || archived.isContinuous() && isCopyWorthIt(after.bytes())) {
            startFullCopy();
        }
        dueAtMillis = changes.complete() ? now + pauseMillis(after, before.gaps()) : now;
        if (archived.isContinuous()) {
            startDueChecks(before, first);
        }
        if (copies.get() != copiesBefore) {
            // A full copy ended during this round, and the next regular round would be too late to record it.
            dueAtMillis = now;
        }
        return after;
    }

    private void startDueChecks(ArchiveProgress recorded, long firstMillis) {
        // Nothing can expire before the first full copy.
        if (firstMillis > 0 && retention.tryBegin(archived.table())) {
            parts.threads()
                    .execute(
                            Lane.REMOVALS,
                            () -> run("retention", () -> retention.run(archived), failure -> retention.retrySoon()));
        }
        if (recorded.firstMillis() > 0 && gaps.tryBegin(archived, recorded)) {
            parts.threads()
                    .execute(
                            Lane.REMOVALS,
                            () -> run(
                                    "gap-detection",
                                    this::detectGaps,
                                    failure -> checkFailures.note(archived, failure, List.of())));
        }
    }

    /**
     * Continues after a skipped backlog, as soon as the store accepts a write. An idle group has written no file that
     * covers its last recovery points, and a reader would follow the files into the hole.
     */
    private ArchiveProgress resume(ArchiveProgress before) {
        Position idleUpTo =
                Collections.max(List.of(before.copied(), before.skipped().after()));
        writer.changes(before.copied(), idleUpTo, before.lastMillis(), List.of());
        dueAtMillis = 0;
        return new ArchiveProgress(
                before.table(), before.archive(), before.skipped().upTo(), 0, 0, 0, 0);
    }

    /**
     * After a forced recovery the store may hold changes that the group has lost, and no chain of files must lead from
     * those to later ones. The hole becomes a gap in the recovery window, which a new full copy closes.
     */
    private ArchiveProgress skipToEpoch(long epoch, Position from, ArchiveProgress before) {
        if (before.lastMillis() > 0) {
            // An idle group has written no file that covers its latest recovery points.
            writer.changes(from, from, before.lastMillis(), List.of());
        }
        gaps.expedite();
        dueAtMillis = 0;
        Position start = Position.endOf(RecoveryEpoch.start(epoch));
        return new ArchiveProgress(before.table(), before.archive(), start, 0, 0, 0, 0).after(before);
    }

    /**
     * Returns the delay until the next round, which is short while an operation waits for the archive. A backup
     * completes with its slowest group, which may take hours, so the delay grows with the time already waited.
     */
    private long pauseMillis(ArchiveProgress progress, List<ArchiveGap> known) {
        boolean isJustClosed =
                known.stream().anyMatch(gap -> !gap.isOpen() && gap.untilMillis() > progress.lastMillis());
        if (archived.isEnding() || isJustClosed || archived.awaitedMillis() > progress.lastMillis()) {
            return SOON_MILLIS;
        }
        if (progress.firstMillis() == 0 && !copying.get()) {
            // The full copy failed; retry soon.
            return Math.min(RETRY_MILLIS, parts.pace().copyMillis());
        }
        // The end of a full copy triggers a round anyway.
        if (progress.firstMillis() == 0 || archived.isContinuous() && progress.lastMillis() > 0) {
            return parts.pace().copyMillis();
        }
        long waitingMillis = parts.scheduler().nowMillis() - copiedAtMillis;
        return Math.clamp(
                waitingMillis / 8,
                Math.min(SOON_MILLIS, parts.pace().copyMillis()),
                parts.pace().copyMillis());
    }

    /**
     * A restore reads a full copy and all later changes, so a new copy pays off once the changes outweigh the items.
     * This keeps an archive from growing much larger than the total written.
     */
    private boolean isCopyWorthIt(long itemBytes) {
        return objectsSinceCopy.get() * OBJECT_COST_BYTES
                > Math.max(itemBytes, parts.pace().changesMinBytes());
    }

    private void run(String step, Runnable work, Consumer<RuntimeException> onFailure) {
        String subject = "step=" + step + " table=" + archived.table().name() + " archive=" + archived.archive()
                + " group=" + group.group();
        monitor.run(subject, work, failure -> {
            if (!closed) {
                onFailure.accept(failure);
            }
        });
    }

    private void detectGaps() {
        int copiesBefore = copies.get();
        ArchiveInspection found = gaps.run(archived);
        if (found == null) {
            return;
        }
        checkFailures.reset();
        hasOpenGap = found.gaps().stream().anyMatch(ArchiveGap::isOpen);
        // A listing does not show a corrupted object, so a job that found one is reason enough for a new copy.
        boolean needsCopy = found.changeFiles().isEmpty() || found.newestCopyMillis() <= archived.failedJobMillis();
        if (copies.get() == copiesBefore) {
            objectsSinceCopy.set(needsCopy ? UNREADABLE : found.changeFiles().getAsInt());
        } else if (hasOpenGap) {
            // The listing may be older than the copy.
            gaps.expedite();
        }
        if (needsCopy || !found.gaps().isEmpty()) {
            dueAtMillis = 0;
        }
    }

    /** Starts a full copy, unless one is in progress or the retry backoff is in effect. */
    private void startFullCopy() {
        if (failures.isBackingOff() || copying.get()) {
            return;
        }
        // This call may fail, so make it before the copy is marked as in progress.
        Lane lane = group.bytes(archived.table().number()) <= SMALL_BYTES ? Lane.SMALL_COPIES : Lane.LARGE_COPIES;
        copying.set(true);
        parts.threads().execute(lane, this::runFullCopy);
    }

    private void runFullCopy() {
        try {
            run("full-copy", this::writeFullCopy, failure -> failures.note(archived, failure, List.of()));
        } finally {
            copying.set(false);
            copies.incrementAndGet();
            dueAtMillis = 0;
        }
    }

    private void writeFullCopy() {
        int objects = objectsSinceCopy.get();
        FullCopyWriter.CopyResult done = new FullCopyWriter(parts, group, archived.table(), writer).run(() -> !closed);
        if (done != null) {
            copied = done;
            copiedAtMillis = parts.scheduler().nowMillis();
            objectsSinceCopy.addAndGet(-objects);
            if (hasOpenGap) {
                gaps.expedite();
            }
            failures.reset();
        }
    }
}
