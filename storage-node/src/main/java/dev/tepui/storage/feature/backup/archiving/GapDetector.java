package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ArchiveInspection;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the object store still holds a group's part of a continuous archive, and records the gaps in the group,
 * so that every member excludes them from the recovery window.
 *
 * <p>A check runs when this member becomes the leader, which includes the restart that follows a move to another store;
 * when a job has found the archive damaged; after a backlog has been skipped; and daily. Each check replaces the
 * previous result, so a gap disappears when an administrator puts the missing objects back.
 */
final class GapDetector {
    private static final Logger LOG = LoggerFactory.getLogger(GapDetector.class);
    private static final long PERIOD_MILLIS = 86_400_000;
    private static final long PERIOD_WITH_GAPS_MILLIS = 3_600_000;
    private static final long RETRY_MILLIS = 20_000;

    private final ArchiveContext parts;
    private final GroupReader group;

    private long lastFailedJobMillis;
    private ArchiveProgress.Skip lastSkip = ArchiveProgress.Skip.NONE;
    private long retryMillis;
    private volatile long dueMillis;

    GapDetector(ArchiveContext parts, GroupReader group) {
        this.parts = parts;
        this.group = group;
    }

    /** Returns true once for each check that is due. Called by one archiving round at a time. */
    boolean tryBegin(ArchivedTable archived, ArchiveProgress progress) {
        long now = parts.scheduler().nowMillis();
        // A check that began before the gap opened may have postponed the next one.
        boolean isDue = now >= dueMillis || progress.hasOpenGap() && now >= retryMillis;
        if (!isDue
                && archived.failedJobMillis() <= lastFailedJobMillis
                && progress.skipped().equals(lastSkip)) {
            return false;
        }
        lastSkip = progress.skipped();
        retryMillis = now + RETRY_MILLIS;
        lastFailedJobMillis = archived.failedJobMillis();
        // A check that succeeds postpones the next one further.
        dueMillis = retryMillis;
        return true;
    }

    /** Makes the next check due at once. */
    void expedite() {
        dueMillis = 0;
    }

    /** Checks the archive as far as the group has recorded its progress; blocks. Null if it has none yet. */
    ArchiveInspection run(ArchivedTable archived) {
        Table table = archived.table();
        GroupLayout layout = parts.groups().layout();
        ArchiveProgress own = group.progress(table.number(), archived.archive());
        OptionalLong now = parts.catalogue().poolTime().millis();
        if (own == null || own.firstMillis() == 0 || own.isInterrupted() || now.isEmpty()) {
            return null;
        }
        long firstMillis = Math.max(own.firstMillis(), table.continuousBackups().oldestRecoveryPoint(now.getAsLong()));
        Archive archive = parts.archive(table, archived.archive(), layout).endingAt(ends(archived, layout));
        boolean hasSkipped = !own.skipped().equals(ArchiveProgress.Skip.NONE);
        ArchiveInspection found = hasSkipped
                ? ArchiveInspection.withDescendants(parts.location().store(), archive, group.group(), firstMillis)
                : ArchiveInspection.of(parts.location().store(), archive, group.group(), firstMillis);
        if (!layout.equals(parts.groups().layout())) {
            // The check has missed a new group, and is retried.
            return null;
        }
        if (!found.gaps().equals(own.gaps())) {
            record(archived, own.gaps(), found.gaps(), hasSkipped ? own.copied() : Position.START);
        }
        boolean isOpen = found.gaps().stream().anyMatch(ArchiveGap::isOpen);
        dueMillis = parts.scheduler().nowMillis()
                + (isOpen ? RETRY_MILLIS : found.gaps().isEmpty() ? PERIOD_MILLIS : PERIOD_WITH_GAPS_MILLIS);
        return found;
    }

    /** The ends of this group and its ancestors; the files of other groups are not inspected. */
    private List<Position> ends(ArchivedTable archived, GroupLayout layout) {
        List<Position> ends = new ArrayList<>(Collections.nCopies(layout.count(), Position.START));
        for (int ancestor : layout.ancestry(group.group())) {
            ArchiveProgress progress = new GroupReader(parts.groups(), parts.threads(), ancestor)
                    .progress(archived.table().number(), archived.archive());
            if (progress != null) {
                ends.set(ancestor, progress.copied());
            }
        }
        return ends;
    }

    private void record(ArchivedTable archived, List<ArchiveGap> known, List<ArchiveGap> found, Position inspected) {
        Table table = archived.table();
        for (ArchiveGap gap : found) {
            if (known.stream().noneMatch(old -> old.overlaps(gap.fromMillis(), gap.untilMillis() - 1))) {
                LOG.warn(
                        "objects of an archive are missing; the recovery window excludes the affected recovery"
                                + " points table={} archive={} group={} from={} until={}",
                        table.name(),
                        archived.archive(),
                        group.group(),
                        Instant.ofEpochMilli(gap.fromMillis()),
                        gap.isOpen() ? "next-full-copy" : Instant.ofEpochMilli(gap.untilMillis()));
                parts.observer().restarted(table.name());
            }
        }
        group.write(new Command.NoteGaps(table.number(), archived.archive(), found, inspected));
    }
}
