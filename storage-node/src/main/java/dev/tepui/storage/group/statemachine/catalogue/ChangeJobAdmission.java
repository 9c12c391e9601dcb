package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether a {@link ChangeJob} may start, and bounds the number of such jobs in the catalogue. Pure. */
final class ChangeJobAdmission {
    private static final int RUNNING_MAX = 8;
    private static final int ENDED_MAX = 50;

    private ChangeJobAdmission() {}

    /** Returns why the job cannot start, or null if it can. */
    static Reply rejection(Job job, ChangeJob work, Catalogue catalogue) {
        Table table = work.tableIn(catalogue);
        if (table == null) {
            return new Reply.Rejected(Reply.Rejected.Kind.TABLE_NOT_FOUND, "Table not found: " + work.tableName());
        }
        if (ChangeJob.isUndo(job) && table.isWriteProtected()) {
            return new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, MigrationGate.WRITE_PROTECTED);
        }
        List<Job> running = ofAccount(job, catalogue)
                .filter(other -> other.status() == Job.Status.RUNNING)
                .toList();
        for (Job other : running) {
            if (ChangeJob.isUndo(job)
                    && ChangeJob.isUndo(other)
                    && ((ChangeJob) other.work()).archive().table().equals(table.id())) {
                return new Reply.Rejected(
                        Reply.Rejected.Kind.RESOURCE_IN_USE,
                        "The undo " + other.id() + " is in progress on the table " + table.localName());
            }
        }
        return running.size() < RUNNING_MAX
                ? null
                : new Reply.Rejected(
                        Reply.Rejected.Kind.LIMIT_EXCEEDED,
                        "At most " + RUNNING_MAX + " jobs can read changes at a time. Retry when one has ended");
    }

    /** Returns the oldest jobs of the same sort, whose place a new job takes. */
    static List<String> displacedBy(Job job, Catalogue catalogue) {
        return ofAccount(job, catalogue)
                .filter(other ->
                        other.status() != Job.Status.RUNNING && ChangeJob.isUndo(other) == ChangeJob.isUndo(job))
                .sorted(Comparator.comparingLong(Job::endedAtMillis).reversed())
                .skip(ENDED_MAX)
                .map(Job::id)
                .toList();
    }

    private static Stream<Job> ofAccount(Job job, Catalogue catalogue) {
        return ChangeJob.in(catalogue).filter(other -> other.account().equals(job.account()));
    }
}
