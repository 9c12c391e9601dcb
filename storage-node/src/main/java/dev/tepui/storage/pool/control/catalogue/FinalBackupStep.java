package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Retains the recovery window of a table that is being deleted, as a SYSTEM backup of its last recovery point. The
 * backup refers to the table's continuous archive, and expires after the table's recovery period.
 */
public final class FinalBackupStep {
    private static final long SECOND_MILLIS = 1_000;

    /** Allows time for all nodes to learn that they must accept no more writes. */
    private static final long PROPAGATION_MILLIS = 2_000;

    private final Groups groups;
    private final Supplier<String> pool;
    private final PoolTime poolTime;

    /**
     * The chosen end time, by table number. The next catalogue leader chooses a later one, which is safe because
     * nothing is written any more.
     */
    private final Map<Integer, End> endsByTable = new ConcurrentHashMap<>();

    /** An end time holds for one version of the table's consumers, because an undone deletion lets writes resume. */
    private record End(long version, long millis) {}

    /**
     * Creates the step.
     *
     * @param pool the pool ID
     */
    public FinalBackupStep(Groups groups, Supplier<String> pool, PoolTime poolTime) {
        this.groups = groups;
        this.pool = pool;
        this.poolTime = poolTime;
    }

    /** Returns the pool time, or empty while it is unknown. */
    OptionalLong poolMillis() {
        return poolTime.estimateMillis();
    }

    /**
     * Records the backup once the archive is complete up to the end time. Completes with whether it has been recorded.
     * Idempotent.
     */
    CompletionStage<Boolean> keep(Table table) {
        OptionalLong now = poolTime.estimateMillis();
        if (now.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        End fresh = new End(table.consumers().version(), wholeSecondFrom(now.getAsLong() + PROPAGATION_MILLIS));
        long end = endsByTable
                .merge(table.number(), fresh, (known, later) -> known.version() == later.version() ? known : later)
                .millis();
        return RestorableTimes.of(groups, table, now.getAsLong()).thenCompose(times -> {
            long moment = Math.max(end, times.earliestMillis());
            return times.include(moment)
                    ? keep(
                            table,
                            Backup.ofEndedArchive(
                                    table, times.archive(pool.get(), table), moment, times.window(), moment))
                    : CompletableFuture.completedFuture(false);
        });
    }

    private static long wholeSecondFrom(long millis) {
        return (millis + SECOND_MILLIS - 1) / SECOND_MILLIS * SECOND_MILLIS;
    }

    private CompletionStage<Boolean> keep(Table table, Backup backup) {
        boolean isUndoable = table.generation().phase() == Generation.Phase.KEPT;
        return statistics(table)
                .thenApply(statistics -> new Command.KeepBackups(
                        List.of(backup.withSize(statistics.itemCount(), statistics.sizeBytes()))))
                .thenCompose(keep ->
                        groups.write(Replica.CATALOGUE, isUndoable ? DeletionReports.guarded(table, keep) : keep))
                .thenApply(reply -> {
                    boolean kept = reply instanceof Reply.Done;
                    if (kept) {
                        endsByTable.remove(table.number());
                    }
                    return kept;
                });
    }

    private CompletionStage<ReadReply.StatisticsAre> statistics(Table table) {
        CompletionStage<ReadReply.StatisticsAre> sum = CompletableFuture.completedFuture(ReadReply.StatisticsAre.NONE);
        for (int group = 0; group < groups.count(); group++) {
            sum = sum.thenCombine(
                    groups.read(group, new Read.GetStatistics(table.number()), true),
                    (before, reply) -> reply instanceof ReadReply.StatisticsAre here ? before.plus(here) : before);
        }
        return sum.thenApply(ReadReply.StatisticsAre::clampedToZero);
    }
}
