package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import java.util.List;

/**
 * A table and one of the archives to which it is copied.
 *
 * @param archive the archive's name
 * @param awaitedMillis the latest recovery point that a running job or a stopping member needs; 0 if there is none
 * @param failedJobMillis when a job last found the archive damaged; 0 if none has
 */
record ArchivedTable(Table table, String archive, long awaitedMillis, long failedJobMillis) {
    /** An archive that no job has read. */
    ArchivedTable(Table table, String archive) {
        this(table, archive, 0, 0);
    }

    /**
     * Returns all archives for which groups retain changes or are about to. A table that is being deleted is archived
     * to its end.
     */
    static List<ArchivedTable> of(Catalogue catalogue) {
        return catalogue.allTables().stream()
                .flatMap(table -> table.consumers().archives().wanted().stream()
                        .map(TableArchive::name)
                        .map(archive -> of(table, archive, catalogue)))
                .toList();
    }

    private static ArchivedTable of(Table table, String name, Catalogue catalogue) {
        long awaited = 0;
        long failed = 0;
        for (Job job : catalogue.jobs().values()) {
            Archive read = ArchiveReferences.archive(job.work());
            if (read == null || !read.table().equals(table.id()) || !read.name().equals(name)) {
                continue;
            }
            if (job.status() == Job.Status.FAILED && job.failure().code().equals(Job.Failure.DAMAGED_ARCHIVE)) {
                failed = Math.max(failed, job.endedAtMillis());
            } else if (job.status() == Job.Status.RUNNING && job.work() instanceof Job.Export export) {
                awaited = Math.max(awaited, export.toMillis());
            } else if (job.status() == Job.Status.RUNNING && job.work() instanceof ChangeJob changes) {
                awaited = Math.max(awaited, changes.awaitedMillis());
            }
        }
        return new ArchivedTable(table, name, awaited, failed);
    }

    /** Returns a copy that also awaits the given recovery point. */
    ArchivedTable awaiting(long millis) {
        return new ArchivedTable(table, archive, Math.max(awaitedMillis, millis), failedJobMillis);
    }

    /** Whether something has happened since {@code before} that should not wait for the next regular round. */
    boolean isMoreUrgentThan(ArchivedTable before) {
        return isEnding() && !before.isEnding()
                || awaitedMillis > before.awaitedMillis
                || failedJobMillis > before.failedJobMillis;
    }

    /** Returns whether this is the table's continuous archive instead of an archive for a single backup. */
    boolean isContinuous() {
        return archive.equals(table.continuousBackups().archive());
    }

    /** Whether the table is being deleted or has been replaced, which waits for the last changes. */
    boolean isEnding() {
        return table.status() == Table.Status.DELETING || table.generation().isSuperseded();
    }

    /** Returns whether both refer to the same archive, ignoring other changes of the table. */
    boolean isSameAs(ArchivedTable other) {
        return table.number() == other.table.number() && archive.equals(other.archive);
    }
}
