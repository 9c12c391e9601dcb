package dev.tepui.storage.api.operation;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;

/**
 * Marks backups, restores and continuous backups as complete, as the leaders would, but without copying data: a
 * restored table is empty. Not thread-safe.
 */
record BackupCompletion(Groups groups) {
    private static final long SECOND_MILLIS = 1_000;

    /** Completes everything that is in progress. */
    void complete(Catalogue catalogue, long nowMillis) {
        long second = nowMillis / SECOND_MILLIS * SECOND_MILLIS;
        for (Backup backup : catalogue.backups().values()) {
            if (backup.status() == Backup.Status.CREATING) {
                write(Replica.CATALOGUE, new Command.FinishBackup(backup.id(), second, 0, 0, List.of()));
            }
        }
        for (Job job : catalogue.jobs().values()) {
            if (job.status() == Job.Status.RUNNING && !(job.work() instanceof BulkPut)) {
                for (int part = 0; part < job.parts(); part++) {
                    write(Replica.CATALOGUE, new Command.FinishPart(job.id(), part, Job.Counts.NONE));
                }
                write(Replica.CATALOGUE, new Command.FinishJob(job.id(), null, nowMillis));
            }
        }
        for (Table table : catalogue.tables().values()) {
            if (table.continuousBackups().enabled() && table.consumers().areSettled()) {
                archive(table, second);
            }
        }
    }

    private void archive(Table table, long second) {
        long first = table.continuousBackups().sinceMillis() / SECOND_MILLIS * SECOND_MILLIS + SECOND_MILLIS;
        ArchiveProgress progress = new ArchiveProgress(
                table.number(), table.continuousBackups().archive(), Position.START, first, second, 0, 0);
        for (int group = 0; group < groups.count(); group++) {
            write(group, new Command.NoteArchived(List.of(progress)));
        }
    }

    private void write(int group, Command command) {
        Reply reply = groups.write(group, command).toCompletableFuture().join();
        if (reply instanceof Reply.Rejected) {
            throw new IllegalStateException(command + " returned " + reply);
        }
    }
}
