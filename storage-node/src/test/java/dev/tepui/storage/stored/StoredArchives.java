package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/** Writes the group and catalogue state of archives, backups and jobs, as if there had been an object store. */
final class StoredArchives {
    private static final long MILLIS = 1_764_000_000_000L;

    private StoredArchives() {}

    /** Archives a table, with a backup and an export. Returns once the groups have a time mark. */
    static void write(BareReplicas replicas, String name) {
        GroupLayout layout = replicas.layout();
        TableChange change = TableChange.of(new ContinuousBackupsSpecification(true, 7));
        Table table = ((Reply.TableIs) replicas.apply(Replica.CATALOGUE, new Command.ChangeTable(name, change, MILLIS)))
                .table();
        String archive = table.continuousBackups().archive();
        long version = table.consumers().version();
        Capture.Spec wish =
                new Capture.Spec(ArchiveProgress.captureOf(archive), new Images(false, true), Capture.Use.DELIVER);
        for (int group = 0; group < layout.count(); group++) {
            done(replicas.apply(group, new Command.MarkTime(MILLIS)));
            done(replicas.apply(group, new Command.CaptureTable(table.number(), version, List.of(wish), null)));
            ArchiveProgress progress =
                    new ArchiveProgress(table.number(), archive, new Position(1, 0), MILLIS, MILLIS + 60_000, 1, 100);
            done(replicas.apply(group, new Command.NoteArchived(List.of(progress))));
        }
        CatalogueCommand settle = new Command.SettleConsumers(table.number(), version);
        assertThat(replicas.apply(Replica.CATALOGUE, Command.ofAll(layout, settle)))
                .isInstanceOf(Reply.TableIs.class);
        Archive place = new Archive("pool", table.id(), archive, layout);
        Backup backup = new Backup(
                "01764000000000-abcdef01",
                "kept",
                Backup.Type.USER,
                Backup.Status.AVAILABLE,
                table,
                place,
                MILLIS,
                MILLIS,
                0,
                1,
                100,
                "resource");
        replicas.apply(Replica.CATALOGUE, new Command.KeepBackups(List.of(backup)));
        Job export = new Job(
                "01764000000000-abcdef02",
                new Job.Export("arn:aws:dynamodb:us-east-1:000000000000:table/" + name, place, 0, MILLIS, "{}"),
                layout.count(),
                Collections.unmodifiableSortedSet(new TreeSet<>()),
                Job.Status.RUNNING,
                MILLIS,
                0,
                Job.Counts.NONE,
                null);
        assertThat(replicas.apply(Replica.CATALOGUE, new Command.BeginJob(export, null)))
                .isInstanceOf(Reply.JobIs.class);
        replicas.apply(
                Replica.CATALOGUE,
                new Command.FinishJob(export.id(), new Job.Failure("S3AccessDenied", "no"), MILLIS + 1_000));
    }

    private static void done(Reply reply) {
        assertThat(reply).isEqualTo(new Reply.Done());
    }
}
