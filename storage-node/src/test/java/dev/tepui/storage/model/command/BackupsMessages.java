package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.PLAIN;
import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Options;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Sample catalogue messages for backups and jobs, one of each kind. */
final class BackupsMessages {
    private static final long MILLIS = 1_764_000_000_000L;
    private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/orders";
    private static final Archive ARCHIVE = new Archive("a-pool", "an-id", "backup-b1", 12);
    private static final Job.Failure FAILURE = new Job.Failure("Damaged", "an object is damaged");
    private static final Job.Counts COUNTS = new Job.Counts(5, 4, 1L << 33, 1);

    private static final TableDefinition RECOVERABLE = new TableDefinition(
            "orders",
            PLAIN.attributes(),
            PLAIN.keySchema(),
            List.of(),
            List.of(),
            PLAIN.billingMode(),
            null,
            Options.NONE.withContinuousBackups(new ContinuousBackupsSpecification(true, null)));

    /** Archived for continuous backups and for one on-demand backup. */
    private static final Table TABLE =
            new Table(3, "an-id", RECOVERABLE, Table.Status.CREATING, "a-resource", MILLIS).archivedAs("backup-b1");

    private static final Backup BACKUP = new Backup(
            "b1",
            "nightly",
            Backup.Type.SYSTEM,
            Backup.Status.AVAILABLE,
            TABLE,
            ARCHIVE,
            MILLIS,
            MILLIS + 1_000,
            MILLIS + 2_000,
            3,
            1L << 33,
            "a-resource");

    private BackupsMessages() {}

    private static Job job(Job.Work work, Job.Status status, long endedAtMillis, Job.Failure failure) {
        TreeSet<Integer> done = new TreeSet<>(List.of(0, 300));
        return new Job(
                "j1",
                work,
                400,
                Collections.unmodifiableSortedSet(done),
                status,
                MILLIS,
                endedAtMillis,
                COUNTS,
                failure);
    }

    static void add(Map<String, Object> all) {
        all.put(
                "request-begin-backup",
                request(new Command.BeginBackup("b1", "nightly", "orders", ARCHIVE, "a-resource", MILLIS)));
        all.put(
                "request-begin-backup-of-nobody",
                request(new Command.BeginBackup("b1", "nightly", "orders", ARCHIVE, null, MILLIS)));
        Archive split = new Archive(
                "pool",
                "an-id",
                "backup-b1",
                GroupLayout.of(
                        3,
                        List.of(
                                new GroupLayout.Split(1, 3, 0x8000, 1L << 40, MILLIS),
                                new GroupLayout.Split(3, 4, 0x9000, 7, MILLIS + 1))));
        all.put(
                "request-begin-backup-of-divided-groups",
                request(new Command.BeginBackup("b1", "nightly", "orders", split, null, MILLIS)));
        all.put("request-finish-backup", request(new Command.FinishBackup("b1", MILLIS, 3, 1L << 33, List.of())));
        all.put("request-keep-backups", request(new Command.KeepBackups(List.of(BACKUP))));
        all.put("request-fix-backup-time", request(new Command.FixBackupTime("b1", MILLIS + 1, MILLIS)));
        all.put("request-fail-backup", request(new Command.FailBackup("b1", "A reason.")));
        all.put(
                "reply-backup-is-failed",
                new Reply.BackupIs(BACKUP.withStatus(Backup.Status.FAILED).withFailure("A reason.")));
        all.put("request-mark-backup", request(new Command.MarkBackup("b1", true)));
        all.put("request-remove-backup", request(new Command.RemoveBackup("b1")));
        Job.Work restore = new Job.Restore(7, ARCHIVE, MILLIS, ARN, "b1", 0);
        Job.Work continuous = new Job.Restore(7, ARCHIVE, MILLIS, ARN, null, 0);
        Job.Work export = new Job.Export(ARN, ARCHIVE, MILLIS, MILLIS + 1_000, "{}");
        all.put(
                "request-begin-restore",
                request(new Command.BeginJob(
                        job(restore, Job.Status.RUNNING, 0, null),
                        new Command.DeclareTable(RECOVERABLE, null, "a-resource", "an-id", MILLIS))));
        all.put("request-begin-export", request(new Command.BeginJob(job(export, Job.Status.RUNNING, 0, null), null)));
        all.put("request-finish-part", request(new Command.FinishPart("j1", 300, COUNTS)));
        all.put("request-finish-job", request(new Command.FinishJob("j1", null, MILLIS)));
        all.put("request-finish-failed-job", request(new Command.FinishJob("j1", FAILURE, MILLIS)));
        all.put("request-hold-up-job", request(new Command.HoldUpJob("j1", FAILURE)));
        all.put("request-forget-jobs", request(new Command.ForgetJobs(List.of("j1", "j2"))));
        all.put("request-restart-backups", request(new Command.RestartBackups(7, MILLIS)));
        all.put(
                "request-change-continuous-backups",
                request(new Command.ChangeTable(
                        "orders", TableChange.of(new ContinuousBackupsSpecification(true, 7)), MILLIS)));
        all.put("reply-backup-is", new Reply.BackupIs(BACKUP));
        all.put("reply-restore-is", new Reply.JobIs(job(continuous, Job.Status.COMPLETED, MILLIS, null)));
        all.put("reply-import-is", new Reply.JobIs(job(new Job.Import(7, "{}"), Job.Status.FAILED, MILLIS, FAILURE)));
        all.put("reply-archived-table-is", new Reply.TableIs(TABLE));
        addEndsAndCrashes(all, split);
    }

    private static void addEndsAndCrashes(Map<String, Object> all, Archive archive) {
        List<Position> ends = List.of(Position.endOf(1L << 40), new Position(7, 2));
        Job.Attempt attempt = new Job.Attempt(300, "an-attempt");
        Job restore =
                job(new Job.Restore(7, archive.endingAt(ends), MILLIS, ARN, null, 0), Job.Status.RUNNING, 0, null);
        all.put("request-finish-backup-with-ends", request(new Command.FinishBackup("b1", MILLIS, 3, 1L << 33, ends)));
        all.put("request-note-crash", request(new Command.NoteCrash("j1", attempt)));
        all.put("reply-restore-is-with-ends-and-crashes", new Reply.JobIs(restore.crashed(attempt)));
    }
}
