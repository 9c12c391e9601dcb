package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Position;
import java.util.List;

/** Declares the {@link Command}s that manage backups and jobs in the catalogue. */
public sealed interface BackupCommands permits Command {
    /** A catalogue command for backups and jobs. */
    sealed interface OfBackups extends CatalogueCommand
            permits BeginBackup,
                    FixBackupTime,
                    FailBackup,
                    FinishBackup,
                    KeepBackups,
                    RemoveBackup,
                    MarkBackup,
                    BeginJob,
                    FinishPart,
                    FinishJob,
                    HoldUpJob,
                    NoteCrash,
                    OfBulkPut,
                    ForgetJobs,
                    RestartBackups,
                    UndoCommands.OfChangeJob {}

    /**
     * Starts archiving a table for a new backup. Returns {@code Reply.BackupIs}, or is rejected.
     *
     * @param name the backup's name
     * @param table the table's name; the table must have the id that {@code archive} names
     * @param resource see {@link Backup}; if the resource already has a backup, that one is returned
     */
    record BeginBackup(String id, String name, String table, Archive archive, String resource, long nowMillis)
            implements OfBackups {}

    /**
     * Sets the recovery point of a backup with an undo log, unless it has one. The backup fails instead if its request
     * is too old. Returns {@code Reply.BackupIs}, or is rejected. From pool version 16.
     *
     * @param atMillis later than the time at which any group began to capture changes for the backup
     */
    record FixBackupTime(String id, long atMillis, long nowMillis) implements OfBackups {}

    /** Fails a backup unless it is complete. Returns {@code Reply.BackupIs}, or is rejected. From pool version 16. */
    record FailBackup(String id, String reason) implements OfBackups {}

    /**
     * Completes a backup. Returns {@code Reply.BackupIs}. For {@code ends}, see {@link Archive}; it is empty before
     * pool version 9.
     */
    record FinishBackup(String id, long atMillis, long items, long bytes, List<Position> ends) implements OfBackups {}

    /**
     * Registers backups that were created in other ways, for a deleted table or by a lost pool. Returns
     * {@code Reply.Done}. A known backup is left unchanged, and a table has at most one system backup.
     */
    record KeepBackups(List<Backup> backups) implements OfBackups {}

    /** Removes a backup, even an unfinished one. Returns its last {@code Reply.BackupIs}, or is rejected. */
    record RemoveBackup(String id) implements OfBackups {}

    /** Catalogue: records whether objects of a completed backup are missing. From pool version 13. */
    record MarkBackup(String id, boolean isDamaged) implements OfBackups {}

    /**
     * Starts a job. A job that already exists continues.
     *
     * @param table declares the job's target table, whose number is then stored in the job; the reply is
     *     {@code Reply.TableIs}. An existing table is declared as usual, and the job does not start. Null if the job
     *     has no target table, or none yet; the reply is then {@code Reply.JobIs}
     */
    record BeginJob(Job job, Command.DeclareTable table) implements OfBackups {}

    /** Records that a part of a job is finished. Returns {@code Reply.JobIs}. Idempotent. */
    record FinishPart(String job, int part, Job.Counts counts) implements OfBackups {}

    /**
     * Ends a job. Returns {@code Reply.JobIs}. Its target table is opened to clients if all parts are finished, and
     * deleted otherwise.
     *
     * @param failure the error; may be null only if all parts are finished
     */
    record FinishJob(String job, Job.Failure failure, long nowMillis) implements OfBackups {}

    /**
     * Records why a RUNNING job is stalled, or clears the reason if {@code failure} is null. Returns
     * {@code Reply.JobIs}. Changes nothing if the job has ended.
     */
    record HoldUpJob(String job, Job.Failure failure) implements OfBackups {}

    /**
     * Records that a member crashed during an attempt at a RUNNING job. Returns {@code Reply.JobIs}. From pool version
     * 9.
     */
    record NoteCrash(String job, Job.Attempt attempt) implements OfBackups {}

    /** A catalogue command for a bulk put. Returns {@code Reply.JobIs}, or is rejected. From pool version 11. */
    sealed interface OfBulkPut extends OfBackups {}

    /** Starts a bulk put. If its client token identifies an earlier one, that job is returned instead. */
    record BeginBulkPut(Job job) implements OfBulkPut {}

    /** Records the listed input of a bulk put, unless it has been listed before. */
    record RecordBulkInput(String job, BulkProgress.Input input) implements OfBulkPut {}

    /** Starts a new attempt at a part of a bulk put, which supersedes all earlier ones. */
    record ClaimBulkPart(String job, int part) implements OfBulkPut {}

    /** Records the progress of a part. Changes nothing if the checkpoint's attempt has been superseded. */
    record CheckpointBulkPart(String job, int part, BulkProgress.Checkpoint checkpoint) implements OfBulkPut {}

    /** Makes the parts of a bulk put end early. The job then writes its manifest, and fails with the reason. */
    record StopBulkPut(String job, Job.Failure reason) implements OfBulkPut {}

    /** Removes jobs that have ended. */
    record ForgetJobs(List<String> jobs) implements OfBackups {}

    /** Restarts a table's continuous backups from scratch and discards the existing ones. Before pool version 16. */
    record RestartBackups(int table, long nowMillis) implements OfBackups {}
}
