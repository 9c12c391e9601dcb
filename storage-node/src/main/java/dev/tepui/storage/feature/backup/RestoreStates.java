package dev.tepui.storage.feature.backup;

import dev.tepui.admin.InPlaceRestoreState;
import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Builds the state of a table's restores for the admin API.
 *
 * @param catalogue at least as new as the table
 */
public record RestoreStates(Catalogue catalogue, Table table) {
    /** A higher value would suggest completion. */
    private static final int PERCENT_MAX = 99;

    public static TableStates.Section section(String region) {
        return (states, table, catalogue, now) -> {
            RestoreStates restores = new RestoreStates(catalogue, table);
            states.restore = restores.loading();
            states.restoreInPlace = restores.inPlace(ResourceArns.ofTable(region, table.name()));
            return CompletableFuture.completedFuture(null);
        };
    }

    /** The job that is loading the table or has failed to; null if there is none. */
    TableState.Restore loading() {
        Job job = table.status() == Table.Status.ACTIVE ? null : catalogue.loadingJob(table);
        return job == null ? null : describe(job);
    }

    InPlaceRestoreState inPlace(String tableArn) {
        Table staged = catalogue.stagedFor(table);
        return new InPlaceRestoreState(
                staged == null ? null : describe(staged), table.generation().restore() == null ? null : last(tableArn));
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

    private InPlaceRestoreState.Staged describe(Table staged) {
        Job job = catalogue.loadingJob(staged);
        return new InPlaceRestoreState.Staged(
                staged.generation().restore().requestedFor(),
                job != null && job.status() == Job.Status.RUNNING ? describe(job) : null,
                !staged.consumers().indexes().areActive(),
                List.copyOf(Generations.unfilledRegions(staged)));
    }

    private static TableState.Restore describe(Job job) {
        int percent = (int) Math.min(PERCENT_MAX, 100L * job.done().size() / Math.max(1, job.parts()));
        String failure = job.failure() == null ? null : job.failure().message();
        if (!(job.work() instanceof Job.Restore restore)) {
            return new TableState.Restore(null, null, null, percent, failure);
        }
        String source = restore.sourceTableArn();
        return new TableState.Restore(
                source,
                restore.backup() == null ? null : source + "/backup/" + restore.backup(),
                restore.atMillis() / 1e3,
                percent,
                failure);
    }
}
