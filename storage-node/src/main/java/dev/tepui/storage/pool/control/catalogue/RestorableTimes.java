package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.RecoveryWindow;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The recovery points of a table with continuous backups: every whole second from the first to the last that is not in
 * a gap. DynamoDB's API describes a single interval, so the <i>recovery window</i> is the newest interval without a
 * gap; recovery points before a gap can still be restored.
 *
 * @param firstMillis the first recovery point that all groups have archived, a whole second in epoch milliseconds
 * @param lastMillis the last recovery point; before {@code firstMillis} if there is none yet
 * @param gaps the gaps of all groups, in any order
 * @param layout the hash ranges of the groups that reported these times; null if none did
 * @param ends as in {@link Archive}, for every recovery point up to the last
 * @param followsRecovery whether the pool has had a forced recovery
 */
public record RestorableTimes(
        long firstMillis,
        long lastMillis,
        List<ArchiveGap> gaps,
        GroupLayout layout,
        List<Position> ends,
        boolean followsRecovery) {
    /** The value for a table without recovery points. */
    public static final RestorableTimes NONE = between(0, -1);

    private static final long SECOND_MILLIS = 1_000;

    /** Every second of an interval. */
    private static RestorableTimes between(long firstMillis, long lastMillis) {
        return new RestorableTimes(firstMillis, lastMillis, List.of(), null, List.of(), false);
    }

    /** The recovery points that a backup retains. */
    static RestorableTimes of(Backup backup) {
        return new RestorableTimes(
                backup.firstMillis(),
                backup.atMillis(),
                backup.window() == null ? List.of() : backup.window().gaps(),
                backup.archive().layout(),
                backup.archive().ends(),
                false);
    }

    /**
     * Queries the archiving progress of all groups; the result may be slightly stale. Non-blocking. Fails like
     * {@link Groups} if a group does not respond.
     */
    public static CompletionStage<RestorableTimes> of(Groups groups, Table table, long nowMillis) {
        return read(groups, table, nowMillis, false);
    }

    /** Like {@link #of(Groups, Table, long)}, but includes every recovery point that any member has reported. */
    public static CompletionStage<RestorableTimes> latest(Groups groups, Table table, long nowMillis) {
        return read(groups, table, nowMillis, true);
    }

    private static CompletionStage<RestorableTimes> read(
            Groups groups, Table table, long nowMillis, boolean isConsistent) {
        String archive = table.continuousBackups().archive();
        if (archive == null) {
            return CompletableFuture.completedFuture(NONE);
        }
        GroupLayout layout = groups.layout();
        CompletionStage<RestorableTimes> all = CompletableFuture.completedFuture(new RestorableTimes(
                table.continuousBackups().oldestRecoveryPoint(nowMillis),
                Long.MAX_VALUE,
                List.of(),
                layout,
                List.of(),
                RecoveryEpoch.of(groups.appliedIndex(Replica.CATALOGUE)) > 0));
        for (int group = 0; group < layout.count(); group++) {
            all = all.thenCombine(
                    groups.read(group, new Read.GetArchives(table.number()), isConsistent),
                    (times, reply) ->
                            times.and(reply instanceof ReadReply.ArchivesAre known ? known.find(archive) : null));
        }
        return all;
    }

    /** Adds the next group; null if it has recorded no progress. */
    private RestorableTimes and(ArchiveProgress group) {
        if (group == null || group.firstMillis() == 0) {
            return new RestorableTimes(firstMillis, -1, gaps, layout, List.of(), followsRecovery);
        }
        return new RestorableTimes(
                Math.max(firstMillis, group.firstMillis()),
                Math.min(lastMillis, group.lastMillis()),
                Stream.concat(gaps.stream(), group.gaps().stream()).toList(),
                layout,
                Stream.concat(ends.stream(), Stream.of(group.copied())).toList(),
                followsRecovery);
    }

    /** The start of the recovery window. */
    public long earliestMillis() {
        long latest = latestMillis();
        return gaps.stream()
                .mapToLong(ArchiveGap::untilMillis)
                .filter(until -> until <= latest)
                .reduce(firstMillis, Math::max);
    }

    /** The end of the recovery window; before its start when there is no recovery point. */
    public long latestMillis() {
        long latest = lastMillis;
        for (ArchiveGap gap = gapBetween(latest, latest); gap != null; gap = gapBetween(latest, latest)) {
            latest = gap.fromMillis() - SECOND_MILLIS;
        }
        return latest;
    }

    /** Whether there is a recovery point. */
    public boolean areKnown() {
        return firstMillis <= latestMillis();
    }

    /** Whether the table can be restored to that second. */
    public boolean include(long millis) {
        return firstMillis <= millis && millis <= lastMillis && gapBetween(millis, millis) == null;
    }

    /** A gap that contains one of the seconds from {@code fromMillis} to {@code toMillis}; null if there is none. */
    public ArchiveGap gapBetween(long fromMillis, long toMillis) {
        return gaps.stream()
                .filter(gap -> gap.overlaps(fromMillis, toMillis))
                .findFirst()
                .orElse(null);
    }

    /** Explains one of the gaps to a user. */
    public String describe(ArchiveGap gap) {
        String causes = followsRecovery
                ? "a forced recovery of the pool, an outage of the object store,"
                : "an outage of the object store";
        return "The recovery points " + gap.period() + " cannot be restored, because of " + causes
                + " or missing objects";
    }

    /** The gaps that are followed by recovery points, in ascending order. Overlapping gaps are merged. */
    public List<ArchiveGap> closedGaps() {
        long latest = latestMillis();
        return ArchiveGap.merged(gaps).stream()
                .filter(gap -> gap.untilMillis() > firstMillis && gap.untilMillis() <= latest)
                .toList();
    }

    /** The recovery points before the last, in the form in which they are stored. */
    public RecoveryWindow window() {
        return new RecoveryWindow(firstMillis, gaps);
    }

    /** The table's continuous archive, with all that a reader needs to know to detect missing files. */
    public Archive archive(String pool, Table table) {
        return new Archive(pool, table.id(), table.continuousBackups().archive(), layout, ends);
    }
}
