package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;

/** Decides when the record of a finished job can be deleted. Pure. */
final class JobRetention {
    private static final long DAY_MILLIS = 86_400_000;

    /** Source: DynamoDB, for exports and imports. */
    private static final int DAYS = 90;

    private static final long UNDO_MILLIS = 7 * DAY_MILLIS;
    private static final long INSPECTION_MILLIS = 3_600_000;

    private JobRetention() {}

    static boolean isExpired(Job job, Catalogue catalogue, long nowMillis) {
        if (job.status() == Job.Status.RUNNING) {
            return false;
        }
        if (job.work() instanceof ChangeJob) {
            return nowMillis - job.endedAtMillis() >= (ChangeJob.isUndo(job) ? UNDO_MILLIS : INSPECTION_MILLIS);
        }
        // Keep a completed restore while its table is CREATING, so that clients can see the restore source. While the
        // table is held, the job also distinguishes it from a placeholder.
        return job.work() instanceof Job.Restore restore && job.status() == Job.Status.COMPLETED
                ? catalogue.allTables().stream()
                        .filter(table -> table.number() == restore.table())
                        .noneMatch(table -> isCreating(table)
                                || catalogue.takeover().held(table.name()).isPresent())
                : nowMillis - job.endedAtMillis() >= DAYS * DAY_MILLIS;
    }

    private static boolean isCreating(Table table) {
        return table.status() == Table.Status.CREATING || table.status() == Table.Status.LOADING;
    }
}
