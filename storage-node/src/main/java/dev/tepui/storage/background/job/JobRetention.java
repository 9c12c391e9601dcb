package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;

/** Decides when the record of a finished job can be deleted. Pure. */
final class JobRetention {

    private JobRetention() {}

    static boolean isExpired(Job job, Catalogue catalogue, long nowMillis) {
        if (job.status() == Job.Status.RUNNING) {
            return false;
        }

        // Keep a completed restore while its table is CREATING, so that clients can see the restore source. While the
        // table is held, the job also distinguishes it from a placeholder.
        return job.work() instanceof Job.Restore restore && job.status() == Job.Status.COMPLETED
                ? catalogue.allTables().stream()
                        .filter(table -> table.number() == restore.table())
                        .noneMatch(table -> isCreating(table)
                                || catalogue.takeover().held(table.name()).isPresent())
                : nowMillis - job.endedAtMillis() >= job.work().retention().toMillis();
    }

    private static boolean isCreating(Table table) {
        return table.status() == Table.Status.CREATING || table.status() == Table.Status.LOADING;
    }
}
