package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Waits for a table's last writes to reach the other regions that keep the table, before it is deleted here. This can
 * take a while after a long network partition.
 *
 * @param isReachable whether a region responds; the step does not wait for an unreachable one
 * @param epochMillis the time of the last write that must arrive
 * @param timeoutMillis the maximum time to wait for the regions
 */
public record FinalReplicationStep(
        Groups groups, Predicate<String> isReachable, LongSupplier epochMillis, Timing timer, long timeoutMillis) {
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long PAUSE_MILLIS = 200;

    /** Uses a timeout that clients tolerate. */
    public FinalReplicationStep(Groups groups, Predicate<String> isReachable, LongSupplier epochMillis, Timing timer) {
        this(groups, isReachable, epochMillis, timer, TIMEOUT_MILLIS);
    }

    /**
     * Completes with a region that still lacks writes after some seconds, whether it is reachable or not; with null as
     * soon as all regions have them. Does not fail.
     */
    public CompletionStage<String> laggingRegion(Table table) {
        return laggingRegion(table, any -> true);
    }

    /** Like {@link #laggingRegion(Table)}, but checks only the given regions. */
    public CompletionStage<String> laggingRegion(Table table, Predicate<String> regions) {
        List<TableReplica> replicas = table.consumers().replicas().receiving().stream()
                .filter(replica -> regions.test(replica.region()))
                .toList();
        // A table that has never served has acknowledged no writes.
        return table.status() == Table.Status.ACTIVE
                ? laggingRegion(table, replicas, epochMillis.getAsLong(), timeoutMillis)
                : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<String> laggingRegion(
            Table table, List<TableReplica> replicas, long beforeMillis, long leftMillis) {
        CompletionStage<String> missing = CompletableFuture.completedFuture(null);
        for (TableReplica replica : replicas) {
            missing = missing.thenCombine(
                    new ReplicationProgress(groups, table, replica).untilMillis(),
                    (region, until) -> region == null && until <= beforeMillis ? replica.region() : region);
        }
        return missing.thenCompose(region -> region == null || leftMillis <= 0 || !isReachable.test(region)
                ? CompletableFuture.completedFuture(region)
                : timer.after(PAUSE_MILLIS)
                        .thenCompose(later -> laggingRegion(table, replicas, beforeMillis, leftMillis - PAUSE_MILLIS)));
    }
}
