package dev.tepui.storage.feature.backup;

import dev.tepui.admin.InPlaceRestoreState;
import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.background.load.LoadProgress;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Builds the state of a table's restores for the admin API.
 *
 * @param catalogue at least as new as the table
 */
public record RestoreStates(Groups groups, Catalogue catalogue, Table table, long nowMillis) {

    public static TableStates.Section section(Groups groups, String region) {
        return (states, table, catalogue, now) -> {
            RestoreStates restores = new RestoreStates(groups, catalogue, table, now.orElse(0));
            return restores.loading(table).thenAcceptBoth(restores.staged(), (loading, staged) -> {
                states.restore = loading;
                states.restoreInPlace = new InPlaceRestoreState(
                        staged,
                        table.generation().restore() == null
                                ? null
                                : restores.last(ResourceArns.ofTable(region, table.name())));
            });
        };
    }

    /** The job that is loading a table and its indexes, or has failed to; null if there is none. */
    private CompletionStage<TableState.Restore> loading(Table target) {
        Job job = target.status() == Table.Status.ACTIVE ? null : catalogue.loadingJob(target);
        return job == null
                ? CompletableFuture.completedFuture(null)
                : LoadProgress.ofTable(groups, catalogue, target, job)
                        .thenCombine(
                                TableStates.statistics(groups, target.number()),
                                (progress, loaded) -> describe(
                                        job, progress.percent(), progress.estimate(loaded.itemCount(), nowMillis)));
    }

    private CompletionStage<InPlaceRestoreState.Staged> staged() {
        Table staged = catalogue.stagedFor(table);
        if (staged == null) {
            return CompletableFuture.completedFuture(null);
        }
        boolean isIndexing = !staged.consumers().indexes().areActive();
        boolean isFilling =
                staged.status() == Table.Status.LOADING || staged.status() == Table.Status.CREATING && isIndexing;
        CompletionStage<TableState.Restore> restore =
                isFilling ? loading(staged) : CompletableFuture.completedFuture(null);
        return restore.thenApply(loading -> new InPlaceRestoreState.Staged(
                staged.generation().restore().requestedFor(),
                loading,
                isIndexing,
                List.copyOf(Generations.unfilledRegions(staged))));
    }

    private InPlaceRestoreState.Last last(String tableArn) {
        Generation generation = table.generation();
        Backup backup = catalogue.systemBackupOf(generation.replaces());
        Table replaced = catalogue.withId(generation.replaces());
        return new InPlaceRestoreState.Last(
                generation.restore().requestedFor(),
                generation.replaces(),
                generation.phase() != Generation.Phase.OPENING,
                backup == null
                        && replaced != null
                        && replaced.continuousBackups().enabled(),
                backup == null ? null : backup.arn(tableArn),
                generation.switchedAtMillis() / 1e3);
    }

    private static TableState.Restore describe(Job job, int percent, TableState.Estimate estimateOrNull) {
        String failure = job.failure() == null ? null : job.failure().message();
        TableState.Estimate estimate = failure == null ? estimateOrNull : null;
        if (!(job.work() instanceof Job.Restore restore)) {
            return new TableState.Restore(null, null, null, percent, failure, estimate);
        }
        String source = restore.sourceTableArn();
        return new TableState.Restore(
                source,
                restore.backup() == null ? null : source + "/backup/" + restore.backup(),
                restore.atMillis() / 1e3,
                percent,
                failure,
                estimate);
    }
}
