package dev.tepui.storage.group.statemachine.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobsTransitionTest {
    private static final Job.Counts SOME = new Job.Counts(3, 2, 100, 1);
    private static final Job.Failure FAILURE = new Job.Failure("Damaged", "an object is damaged");
    private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/orders";

    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));

    private static Job job(String id, Job.Work work) {
        return new Job(id, work, 2, Collections.emptySortedSet(), Job.Status.RUNNING, 1000, 0, Job.Counts.NONE, null);
    }

    private static Job restore(String id, String backup) {
        return job(id, new Job.Restore(0, new Archive("pool", "t-1", "backup-b1", 2), 5000, ARN, backup, 0));
    }

    private static Command.DeclareTable table(String name, String id) {
        return new Command.DeclareTable(Machines.definition(name, false), null, "resource", id, 1000);
    }

    /** Creates a table and a backup of it. */
    private void backUpOrders() {
        group.apply(table("orders", "t-1"));
        Archive archive = new Archive("pool", "t-1", "backup-b1", 2);
        group.apply(new Command.BeginBackup("b1", "nightly", "orders", archive, null, 1000));
        group.apply(new Command.FinishBackup("b1", 5000, 7, 700, List.of()));
    }

    private Table begun(String id) {
        return ((Reply.TableIs) group.apply(new Command.BeginJob(restore(id, null), table("restored", id)))).table();
    }

    private Job now(String id) {
        return group.machine.catalogue().jobs().get(id);
    }

    private static Kind kind(Reply reply) {
        return ((Reply.Rejected) reply).kind();
    }

    @Test
    void shouldOpenATableWhenAllPartsAreDoneAndAllGroupsAreUpdated() {
        Table loading = begun("t-2");
        assertThat(loading.status()).isEqualTo(Table.Status.LOADING);
        assertThat(loading.consumers().version()).isPositive();
        assertThat(now("t-2").work().table()).isEqualTo(loading.number());
        assertThat(group.machine.catalogue().loadingJob(loading)).isEqualTo(now("t-2"));

        group.apply(new Command.FinishPart("t-2", 1, SOME));
        assertThat(kind(group.apply(new Command.FinishJob("t-2", null, 9000)))).isEqualTo(Kind.VALIDATION);
        group.apply(new Command.FinishPart("t-2", 1, SOME));
        group.apply(new Command.FinishPart("t-2", 0, SOME));
        assertThat(now("t-2").counts()).as("each part once").isEqualTo(SOME.plus(SOME));
        assertThat(group.machine.catalogue().get("restored")).isEqualTo(loading);

        group.apply(new Command.FinishJob("t-2", null, 9000));
        Table full = group.machine.catalogue().get("restored");
        assertThat(full.status()).isEqualTo(Table.Status.CREATING);
        assertThat(now("t-2").status()).isEqualTo(Job.Status.COMPLETED);
        assertThat(now("t-2").endedAtMillis()).isEqualTo(9000);

        group.apply(new Command.SettleConsumers(full.number(), full.consumers().version()));
        assertThat(group.machine.catalogue().get("restored").status()).isEqualTo(Table.Status.ACTIVE);
    }

    @Test
    void shouldDeleteATableThatCouldNotBeFilled() {
        begun("t-2");
        group.apply(new Command.HoldUpJob("t-2", new Job.Failure("AWAY", "the store is away")));
        assertThat(now("t-2").status()).isEqualTo(Job.Status.RUNNING);

        Reply failed = group.apply(new Command.FinishJob("t-2", FAILURE, 9000));

        assertThat(((Reply.JobIs) failed).job().failure()).isEqualTo(FAILURE);
        assertThat(group.machine.catalogue().get("restored").status()).isEqualTo(Table.Status.DELETING);
        assertThat(group.apply(new Command.FinishJob("t-2", null, 9999)))
                .as("what has ended stays as it is")
                .isEqualTo(failed);
        assertThat(group.apply(new Command.FinishPart("t-2", 0, SOME))).isEqualTo(failed);
        assertThat(group.apply(new Command.HoldUpJob("t-2", null))).isEqualTo(failed);
    }

    /** This happens when an import has rejected some items. */
    @Test
    void shouldOpenATableWhoseJobHasFailedAfterAllPartsWereDone() {
        begun("t-2");
        group.apply(new Command.FinishPart("t-2", 0, SOME));
        group.apply(new Command.FinishPart("t-2", 1, SOME));
        group.apply(new Command.FinishJob("t-2", FAILURE, 9000));
        assertThat(now("t-2").status()).isEqualTo(Job.Status.FAILED);
        assertThat(group.machine.catalogue().get("restored").status()).isEqualTo(Table.Status.CREATING);
    }

    @Test
    void shouldDeclareAnExistingTableAsUsual() {
        Table loading = begun("t-2");

        assertThat(group.apply(new Command.BeginJob(restore("t-3", null), table("restored", "t-3"))))
                .isEqualTo(new Reply.TableIs(loading));
        assertThat(kind(group.apply(new Command.BeginJob(
                        restore("t-3", null),
                        new Command.DeclareTable(Machines.definition("restored", false), null, null, "t-3", 1000)))))
                .isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(group.machine.catalogue().jobs()).containsOnlyKeys("t-2");
    }

    @Test
    void shouldAllowOneRestoreOfABackupAtATime() {
        backUpOrders();
        group.apply(new Command.BeginJob(restore("t-2", "b1"), table("restored", "t-2")));

        assertThat(kind(group.apply(new Command.RemoveBackup("b1")))).isEqualTo(Kind.BACKUP_IN_USE);
        assertThat(kind(group.apply(new Command.BeginJob(restore("t-3", "b1"), table("second", "t-3")))))
                .isEqualTo(Kind.BACKUP_IN_USE);
        assertThat(group.machine.catalogue().get("second")).isNull();

        group.apply(new Command.FinishJob("t-2", FAILURE, 9000));
        assertThat(group.apply(new Command.RemoveBackup("b1"))).isInstanceOf(Reply.BackupIs.class);
        assertThat(kind(group.apply(new Command.BeginJob(restore("t-3", "b1"), table("second", "t-3")))))
                .isEqualTo(Kind.BACKUP_NOT_FOUND);
    }

    /** An import begins before its table is declared. */
    @Test
    void shouldFillOneTableByAnImport() {
        Job files = job("i-1", new Job.Import(0, "{}"));
        assertThat(group.apply(new Command.BeginJob(files, null))).isEqualTo(new Reply.JobIs(files));
        assertThat(group.apply(new Command.BeginJob(files, null))).isEqualTo(new Reply.JobIs(files));

        Reply reply = group.apply(new Command.BeginJob(files, table("imported", "t-2")));
        Table imported = ((Reply.TableIs) reply).table();
        assertThat(now("i-1").work()).isEqualTo(new Job.Import(imported.number(), "{}"));
        assertThat(kind(group.apply(new Command.BeginJob(files, table("another", "t-3")))))
                .isEqualTo(Kind.VALIDATION);
    }

    /** A member that restarts replays many entries at once. */
    @Test
    void shouldAdmitAJobWhoseTableIsInTheSameBatch() {
        List<Command> log = new ArrayList<>(List.of(
                table("orders", "t-1"),
                new Command.ChangeTable(
                        "orders", TableChange.of(new ContinuousBackupsSpecification(true, null)), 2000)));
        log.forEach(group::apply);
        String archive =
                group.machine.catalogue().get("orders").continuousBackups().archive();
        ChangeJob undo = new ChangeJob(
                ChangeJob.Kind.UNDO,
                "orders",
                new Archive("pool", "t-1", archive, 2),
                3000,
                4000,
                "{}",
                new Bytes(new byte[0]),
                0,
                Collections.emptySortedMap());
        log.add(new Command.BeginChangeJob(job("undo", undo)));
        group.apply(log.getLast());

        Machines restarted = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));
        restarted.applyAtOnce(log);

        assertThat(restarted.machine.catalogue().jobs()).containsExactly(Map.entry("undo", now("undo")));
    }

    @Test
    void shouldForgetJobsThatHaveEnded() {
        group.apply(new Command.BeginJob(job("e-1", new Job.Import(0, "{}")), null));
        group.apply(new Command.BeginJob(job("e-2", new Job.Import(0, "{}")), null));
        group.apply(new Command.FinishJob("e-1", FAILURE, 9000));

        group.apply(new Command.ForgetJobs(List.of("e-1", "e-2", "e-3")));

        assertThat(group.machine.catalogue().jobs()).containsOnlyKeys("e-2");
        assertThat(kind(group.apply(new Command.FinishPart("e-1", 0, SOME)))).isEqualTo(Kind.NOT_FOUND);
    }
}
