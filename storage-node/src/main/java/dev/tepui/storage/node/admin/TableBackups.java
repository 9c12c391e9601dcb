package dev.tepui.storage.node.admin;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.catalogue.RestorableTimes;
import dev.tepui.storage.pool.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The recovery window of a table and the progress of its own restore, as the admin API reports them.
 *
 * @param failure the reason why the window does not advance; null if no failure is known
 * @param filling the job that is loading the table or has failed to; null if there is none
 */
record TableBackups(RestorableTimes times, String failure, Job filling, RestoreState inPlace) {
    /**
     * Queries the groups. If one does not respond, the times are unknown. Never blocks and never fails.
     *
     * @param obstacle the reason why no backup is possible now, or null
     */
    static CompletionStage<TableBackups> of(
            Groups groups, Table table, Catalogue catalogue, long nowMillis, String obstacle) {
        Job job = table.status() == Table.Status.ACTIVE ? null : catalogue.loadingJob(table);
        RestoreState inPlace = new RestoreState(catalogue, table);
        String archive = table.continuousBackups().archive();
        if (archive == null) {
            return CompletableFuture.completedFuture(new TableBackups(RestorableTimes.NONE, null, job, inPlace));
        }
        CompletionStage<String> failure = obstacle == null
                ? ArchiveFailure.of(groups, table.number(), archive)
                : CompletableFuture.completedFuture(obstacle);
        return RestorableTimes.of(groups, table, nowMillis)
                .exceptionally(silent -> RestorableTimes.NONE)
                .thenCombine(
                        failure,
                        (times, reason) ->
                                new TableBackups(times, reason == null ? openGap(times) : reason, job, inPlace));
    }

    private static String openGap(RestorableTimes times) {
        ArchiveGap gap = times.gapBetween(times.lastMillis(), times.lastMillis());
        return gap == null ? null : times.describe(gap);
    }
}
