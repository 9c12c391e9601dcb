package dev.tepui.storage.group.statemachine.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupsTransitionTest {
    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));
    private final Table orders = declare("orders", "t-1");

    private Table declare(String name, String id) {
        Reply reply =
                group.apply(new Command.DeclareTable(Machines.definition(name, false), null, "resource", id, 1000));
        return ((Reply.TableIs) reply).table();
    }

    private static Command.BeginBackup begin(String id, String table, String tableId, String resource) {
        return new Command.BeginBackup(
                id, "nightly", table, new Archive("pool", tableId, "backup-" + id, 12), resource, 2000);
    }

    private Backup begun(String id, String resource) {
        return ((Reply.BackupIs) group.apply(begin(id, "orders", "t-1", resource))).backup();
    }

    private Table table() {
        return group.machine.catalogue().get("orders");
    }

    private static Kind kind(Reply reply) {
        return ((Reply.Rejected) reply).kind();
    }

    @Test
    void shouldArchiveATableUntilItsBackupIsComplete() {
        Backup backup = begun("b1", "uid");

        assertThat(backup.status()).isEqualTo(Backup.Status.CREATING);
        assertThat(backup.table()).isEqualTo(orders);
        assertThat(group.machine.catalogue().backups()).containsExactly(Map.entry("b1", backup));
        assertThat(table().consumers().archives().wanted())
                .containsExactly(new TableArchive("backup-b1", TableArchive.Status.STARTING));
        assertThat(table().status()).isEqualTo(Table.Status.ACTIVE);

        Reply finished = group.apply(new Command.FinishBackup("b1", 5000, 7, 700, List.of()));
        Backup available = ((Reply.BackupIs) finished).backup();
        assertThat(available.status()).isEqualTo(Backup.Status.AVAILABLE);
        assertThat(available.atMillis()).isEqualTo(5000);
        assertThat(available.items()).isEqualTo(7);
        assertThat(available.bytes()).isEqualTo(700);
        assertThat(table().consumers().archives().wanted()).isEmpty();
        assertThat(group.apply(new Command.FinishBackup("b1", 6000, 8, 800, List.of())))
                .as("once more")
                .isEqualTo(finished);
    }

    @Test
    void shouldReturnTheSameBackupForTheSameResourceOrId() {
        Backup backup = begun("b1", "uid");

        assertThat(begun("b2", "uid")).isEqualTo(backup);
        assertThat(begun("b1", null)).isEqualTo(backup);
        assertThat(begun("b3", "other").id()).isEqualTo("b3");
        assertThat(begun("b4", null).id()).isEqualTo("b4");
        assertThat(group.machine.catalogue().backups()).containsOnlyKeys("b1", "b3", "b4");

        group.apply(new Command.RemoveBackup("b1"));
        assertThat(begun("b5", "uid").id()).as("after it was deleted").isEqualTo("b5");
    }

    @Test
    void shouldRejectTablesThatCannotBeBackedUp() {
        assertThat(group.apply(begin("b1", "none", "t-1", null)))
                .isEqualTo(new Reply.Rejected(Kind.TABLE_NOT_FOUND, "Table not found: none"));
        assertThat(kind(group.apply(begin("b1", "orders", "another", null)))).isEqualTo(Kind.TABLE_NOT_FOUND);

        group.apply(new Command.BeginDeleteTable("orders", null));
        assertThat(kind(group.apply(begin("b1", "orders", "t-1", null)))).isEqualTo(Kind.TABLE_IN_USE);
        assertThat(group.machine.catalogue().backups()).isEmpty();
    }

    @Test
    void shouldRemoveABackupAndEndItsArchive() {
        Backup backup = begun("b1", "uid");

        assertThat(group.apply(new Command.RemoveBackup("b1"))).isEqualTo(new Reply.BackupIs(backup));

        assertThat(group.machine.catalogue().backups()).isEmpty();
        assertThat(table().consumers().archives().wanted()).isEmpty();
        assertThat(group.apply(new Command.RemoveBackup("b1")))
                .isEqualTo(new Reply.Rejected(Kind.BACKUP_NOT_FOUND, "Backup not found: b1"));
        assertThat(kind(group.apply(new Command.FinishBackup("b1", 5000, 7, 700, List.of()))))
                .isEqualTo(Kind.BACKUP_NOT_FOUND);
    }

    @Test
    void shouldKeepABackupWhenItsTableIsDeleted() {
        begun("b1", null);
        group.apply(new Command.FinishBackup("b1", 5000, 7, 700, List.of()));
        group.apply(new Command.BeginDeleteTable("orders", null));
        group.apply(new Command.RemoveTable(orders.number()));
        declare("orders", "t-2");
        Table another = table();

        assertThat(group.machine.catalogue().backups().get("b1").table()).isEqualTo(orders);
        group.apply(new Command.RemoveBackup("b1"));
        assertThat(table()).as("another table of that name").isEqualTo(another);
    }

    /** Two leaders may both record the final recovery point of a deleted table. */
    @Test
    void shouldKeepOneSystemBackupPerTable() {
        Backup first = last("s1", 5000);

        assertThat(group.apply(new Command.KeepBackups(List.of(first, last("s3", 6000)))))
                .isEqualTo(new Reply.Done());
        group.apply(new Command.KeepBackups(List.of(last("s2", 6000), last("s1", 7000))));

        assertThat(group.machine.catalogue().backups()).containsExactly(Map.entry("s1", first));
    }

    private Backup last(String id, long atMillis) {
        return last(id, atMillis, new Archive("pool", "t-1", "continuous-1000", 12));
    }

    private Backup last(String id, long atMillis, Archive archive) {
        return new Backup(
                id,
                "orders$DeletedTableBackup",
                Backup.Type.SYSTEM,
                Backup.Status.AVAILABLE,
                orders,
                archive,
                atMillis,
                atMillis,
                9000,
                1,
                10,
                null);
    }

    /** Nothing may start with a group layout in which a group is being split or has since been split. */
    @Test
    void shouldBeginOnlyWithTheCurrentLayout() {
        Archive before = new Archive("pool", "t-1", "continuous-1000", 2);
        group.apply(new Command.PlacePool(MemberList.parse("a/a", 1), 1, 2));
        group.apply(new Command.BeginSplit(1, 0xC000));
        assertThat(beginAll(before)).as("planned").allMatch(Reply.Moved.class::isInstance);

        Split split = new Split(1, 2, 0xC000, 7, 3000);
        group.apply(new Command.FinishSplit(split));
        assertThat(beginAll(before)).as("before").allMatch(Reply.Moved.class::isInstance);
        assertThat(group.machine.catalogue().backups()).isEmpty();
        assertThat(group.machine.catalogue().jobs()).isEmpty();

        Archive after =
                new Archive("pool", "t-1", "continuous-1000", before.layout().with(split));
        assertThat(beginAll(after)).as("after").noneMatch(Reply.Moved.class::isInstance);
    }

    private List<Reply> beginAll(Archive archive) {
        Job.Work export = new Job.Export("arn", archive, 0, 9000, "{}");
        Job job = new Job(
                "j1", export, 2, Collections.emptySortedSet(), Job.Status.RUNNING, 1000, 0, Job.Counts.NONE, null);
        return Stream.of(
                        new Command.BeginBackup("b1", "nightly", "orders", archive, null, 2000),
                        new Command.KeepBackups(List.of(last("s1", 5000, archive))),
                        new Command.BeginJob(job, null))
                .map(group::apply)
                .toList();
    }
}
