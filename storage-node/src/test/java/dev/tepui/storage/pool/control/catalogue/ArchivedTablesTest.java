package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the life cycle of tables with backups, from creation to deletion, on real groups. */
@Timeout(60)
@IntegrationTest
class ArchivedTablesTest {
    private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/";
    private static final long MINUTE = 60_000;

    private final MachineGroups groups = new MachineGroups(3);
    private final VirtualTime time = new VirtualTime();
    private final Tables tables = tablesOf(groups);

    private Tables tablesOf(MachineGroups of) {
        return new ReplicatedTables(
                of,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(of::catalogue, () -> 0),
                time,
                new ReplicatedTables.Identity(
                        UUID::randomUUID, FakePoolTime.of(time::nowMillis), () -> "pool", "local"));
    }

    @BeforeEach
    void work() {
        time.pass(MINUTE);
        FinalBackupStep moments = new FinalBackupStep(groups, () -> "pool", FakePoolTime.of(() -> time.nowMillis()));
        List<TableStep> steps = List.of(
                new TableRemovalStep(groups, groups::catalogue, moments),
                new ConsumerPropagationStep(groups, () -> false));
        new TableStepRunner(steps, groups::catalogue, () -> true, time).start();
    }

    private static TableDefinition definition(String name, ContinuousBackupsSpecification backups) {
        return new TableDefinition(
                name,
                List.of(new TableDefinition.AttributeDefinition("pk", TableDefinition.KeyType.S)),
                List.of(new TableDefinition.KeyElement("pk", TableDefinition.Role.HASH)),
                List.of(),
                List.of(),
                TableDefinition.BillingMode.PAY_PER_REQUEST,
                null,
                TableDefinition.Options.NONE.withContinuousBackups(backups));
    }

    private Table declare(String name, boolean recoverable) {
        ContinuousBackupsSpecification backups = recoverable ? new ContinuousBackupsSpecification(true, 7) : null;
        Reply reply = tables.declare(definition(name, backups), null)
                .toCompletableFuture()
                .join();
        return ((Reply.TableIs) reply).table();
    }

    private Reply restore(String name, RestoreSource source) {
        return tables.declare(definition(name, null), null, "uid", source)
                .toCompletableFuture()
                .join();
    }

    private Table now(String name) {
        return groups.catalogue().get(name);
    }

    /** Records progress as the archiver does; the first full copy completed at {@code firstMillis}. */
    private void archive(Table table, long firstMillis, long lastMillis) {
        groups.applyToAll(new Command.NoteArchived(List.of(new ArchiveProgress(
                table.number(), table.continuousBackups().archive(), Position.START, firstMillis, lastMillis, 0, 0))));
    }

    @Test
    void shouldActivateATableWithPitrOnceAllGroupsCaptureItsChanges() {
        assertThat(declare("orders", true).status()).isEqualTo(Table.Status.CREATING);
        time.pass(1_000);
        assertThat(now("orders").status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(now("orders").consumers().archives().areSettled()).isTrue();
    }

    @Test
    void shouldKeepTheLastRecoveryPointOfADeletedTable() {
        Table table = declare("orders", true);
        time.pass(MINUTE);
        long deletedAt = time.nowMillis();
        tables.delete("orders", null);
        archive(table, deletedAt - 30_000, deletedAt);
        time.pass(MINUTE);
        assertThat(now("orders").status()).as("not archived to its end").isEqualTo(Table.Status.DELETING);

        archive(table, deletedAt - 30_000, deletedAt + MINUTE);
        time.pass(1_000);

        assertThat(now("orders")).isNull();
        assertThat(groups.catalogue().backups().values()).singleElement().satisfies(backup -> {
            assertThat(backup.name()).isEqualTo("orders$DeletedTableBackup");
            assertThat(backup.type()).isEqualTo(Backup.Type.SYSTEM);
            assertThat(backup.atMillis() % 1_000).isZero();
            assertThat(backup.atMillis()).isBetween(deletedAt, deletedAt + 5_000);
            assertThat(backup.expiresAtMillis() - backup.atMillis()).isEqualTo(7 * 24 * 60 * MINUTE);
            assertThat(backup.archive()).isEqualTo(archiveOf(table));
        });

        Reply restored = restore("orders", new RestoreSource(null, "orders", null, 0));
        assertThat(((Reply.TableIs) restored).table().status()).isEqualTo(Table.Status.LOADING);
    }

    @Test
    void shouldSelectTheIncarnationOfATableByTime() {
        Table first = declare("orders", true);
        deleteAfterAMinute(first);
        Table second = declare("orders", true);
        deleteAfterAMinute(second);
        Table third = declare("orders", true);
        time.pass(MINUTE);
        archive(third, third.createdAtMillis(), time.nowMillis());

        for (Table table : List.of(first, second, third)) {
            long at = table.createdAtMillis() + 10_000;
            Job.Restore work = restoreWork("at-" + at, at);
            assertThat(work.archive().table()).isEqualTo(table.id());
            assertThat(work.atMillis()).isEqualTo(at);
        }
        assertThat(restoreWork("latest", 0).archive().table()).isEqualTo(third.id());
        Reply between = restore("copy", new RestoreSource(null, "orders", null, second.createdAtMillis() - 1_000));
        assertThat(((Reply.Rejected) between).message())
                .matches("Table 'orders' has recovery points from 1970-01-01T00:01:01Z to \\S+"
                        + " and from 1970-01-01T00:03:01Z to \\S+"
                        + " and from 1970-01-01T00:05:01Z to 1970-01-01T00:06:01Z");
    }

    @Test
    void shouldRetainTheGapsOfADeletedTableUntilItsBackupExpires() {
        Table table = declare("orders", true);
        time.pass(1_000);
        archive(table, MINUTE, MINUTE);
        ArchiveGap gap = new ArchiveGap(70_000, 80_000);
        groups.apply(
                1,
                new Command.NoteGaps(table.number(), table.continuousBackups().archive(), List.of(gap)));
        deleteAfterAMinute(table);

        assertThat(restore("copy", new RestoreSource(null, "orders", null, 75_000)))
                .isEqualTo(new Reply.Rejected(
                        Kind.INVALID_RESTORE_TIME,
                        "Table 'orders': The recovery points " + gap.period()
                                + " cannot be restored, because of an outage"
                                + " of the object store or missing objects"));
        assertThat(restoreWork("copy", 65_000).atMillis()).isEqualTo(65_000);
        assertThat(RecoveryHistory.of(groups, groups.catalogue(), "orders", 8 * 24 * 60 * MINUTE))
                .isCompletedWithValue(new RecoveryHistory("orders", List.of()));
    }

    /** Takes two minutes: the table exists for the first. */
    private void deleteAfterAMinute(Table table) {
        time.pass(MINUTE);
        tables.delete(table.name(), null);
        archive(table, table.createdAtMillis(), time.nowMillis() + MINUTE);
        time.pass(MINUTE);
        assertThat(now(table.name())).isNull();
    }

    private Job.Restore restoreWork(String name, long atMillis) {
        Reply reply = restore(name, new RestoreSource(null, "orders", null, atMillis));
        return (Job.Restore)
                groups.catalogue().loadingJob(((Reply.TableIs) reply).table()).work();
    }

    /** The deleting node stopped after only one group had dropped the table. */
    @Test
    void shouldResumeAnInterruptedDeletion() {
        Table table = declare("orders", true);
        time.pass(1_000);
        tables.delete("orders", null);
        Archive archive =
                new Archive("pool", table.id(), table.continuousBackups().archive(), 3);
        Backup last = new Backup(
                "1",
                "orders$DeletedTableBackup",
                Backup.Type.SYSTEM,
                Backup.Status.AVAILABLE,
                table,
                archive,
                1_000,
                1_000,
                0,
                0,
                0,
                null);
        groups.apply(Replica.CATALOGUE, new Command.KeepBackups(List.of(last)));
        groups.apply(0, new Command.DropTable(table.number(), 1));

        time.pass(MINUTE);

        assertThat(now("orders")).isNull();
        assertThat(groups.catalogue().backups()).containsOnlyKeys("1");
    }

    @Test
    void shouldDeleteATableImmediatelyWhenPitrIsDisabled() {
        declare("orders", true);
        time.pass(1_000);
        tables.delete("orders", null);
        time.pass(MINUTE);
        assertThat(now("orders")).isNotNull();
        assertThat(tables.change("orders", TableChange.ofTags(List.of(), List.of("a")))
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(Reply.Rejected.class);

        tables.change("orders", TableChange.of(new ContinuousBackupsSpecification(false, null)));
        time.pass(1_000);

        assertThat(now("orders")).isNull();
        assertThat(groups.catalogue().backups()).isEmpty();
    }

    /** The table's resource is edited while the deletion waits for the object store. */
    @Test
    void shouldDeleteATableImmediatelyWhenRedeclaredWithoutPitr() {
        ContinuousBackupsSpecification off = new ContinuousBackupsSpecification(false, null);
        tables.declare(definition("orders", new ContinuousBackupsSpecification(true, 7)), "uid");
        time.pass(1_000);
        tables.delete("orders", "uid");
        tables.declare(definition("orders", null), "uid");
        tables.declare(definition("orders", off), "another");
        time.pass(MINUTE);
        assertThat(now("orders")).isNotNull();

        tables.declare(definition("orders", off), "uid");
        time.pass(1_000);
        assertThat(now("orders")).isNull();
    }

    @Test
    void shouldFinishABackupBeforeItsTableIsDeleted() {
        Table table = declare("orders", false);
        Archive archive = new Archive("pool", table.id(), "backup-b1", 3);
        groups.apply(Replica.CATALOGUE, new Command.BeginBackup("b1", "nightly", "orders", archive, null, 1));
        tables.delete("orders", null);
        time.pass(MINUTE);
        assertThat(now("orders").consumers().archives().areSettled())
                .as("groups keep changes for it")
                .isTrue();

        groups.apply(Replica.CATALOGUE, new Command.FinishBackup("b1", 5_000, 0, 0, List.of()));
        time.pass(1_000);
        assertThat(now("orders")).isNull();
        assertThat(groups.catalogue().backups()).containsOnlyKeys("b1");
    }

    private static Archive archiveOf(Table table) {
        return new Archive("pool", table.id(), table.continuousBackups().archive(), 3)
                .endingAt(Collections.nCopies(3, new Position(0, 0)));
    }

    /** A late restored item would overwrite a client's write. */
    @Test
    void shouldActivateARestoredTableOnceNoGroupAcceptsInitialItems() {
        Table source = declare("orders", true);
        time.pass(1_000);
        archive(source, 62_000, 90_000);
        time.pass(MINUTE);

        Table restored = ((Reply.TableIs) restore("copy", new RestoreSource(null, "orders", null, 70_000))).table();
        Job job = groups.catalogue().loadingJob(restored);
        assertThat(job.work())
                .isEqualTo(new Job.Restore(
                        restored.number(), archiveOf(source), 70_000, ARN + "orders", null, source.hashSeed()));
        Command load = new Command.LoadItems(
                restored.number(), List.of(new Command.LoadedItem(0, new Bytes(new byte[] {1}), item())), null);
        time.pass(MINUTE);
        assertThat(groups.apply(0, load)).isEqualTo(new Reply.Done());
        assertThat(now("copy").status()).isEqualTo(Table.Status.LOADING);

        for (int part = 0; part < job.parts(); part++) {
            groups.apply(Replica.CATALOGUE, new Command.FinishPart(job.id(), part, Job.Counts.NONE));
        }
        groups.apply(Replica.CATALOGUE, new Command.FinishJob(job.id(), null, time.nowMillis()));
        assertThat(now("copy").status()).isEqualTo(Table.Status.CREATING);
        time.pass(1_000);
        assertThat(now("copy").status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(groups.apply(0, load)).isInstanceOf(Reply.Rejected.class);
    }

    @Test
    void shouldGiveARestoredTableTheHashSeedOfItsSource() {
        Table source = declare("orders", true);
        time.pass(1_000);
        archive(source, 62_000, 90_000);
        RestoreSource latest = new RestoreSource(null, "orders", null, 0);

        restore("late", latest);

        assertThat(now("late").hashSeed()).isEqualTo(source.number());
    }

    private static Bytes item() {
        return new Bytes(ItemCodec.encode(new Item(Map.of())));
    }

    @Test
    void shouldEndTheRestoreOfATableThatIsDeleted() {
        Table source = declare("orders", true);
        time.pass(1_000);
        archive(source, 62_000, 90_000);
        time.pass(MINUTE);
        Table restored = ((Reply.TableIs) restore("copy", new RestoreSource(null, "orders", null, 0))).table();

        tables.delete("copy", "uid");
        time.pass(1_000);

        assertThat(now("copy")).isNull();
        assertThat(groups.catalogue().loadingJob(restored).failure().code()).isEqualTo("TableDeleted");
    }

    /** The operator redeclares the table immediately. */
    @Test
    void shouldBackOffAfterRestoringFromADamagedArchive() {
        Table source = declare("orders", true);
        time.pass(1_000);
        archive(source, 62_000, 90_000);
        RestoreSource latest = new RestoreSource(null, "orders", null, 0);
        Table restored = ((Reply.TableIs) restore("copy", latest)).table();
        Job.Failure damaged = new Job.Failure("DamagedArchive", "items/1 is damaged");
        String job = groups.catalogue().loadingJob(restored).id();
        groups.apply(Replica.CATALOGUE, new Command.FinishJob(job, damaged, time.nowMillis()));
        time.pass(1_000);
        assertThat(now("copy")).isNull();

        assertThat(((Reply.Rejected) restore("copy", latest)).message()).endsWith("items/1 is damaged");
        time.pass(10 * MINUTE);
        assertThat(restore("copy", latest)).isInstanceOf(Reply.TableIs.class);
    }

    @Test
    void shouldReportWhyATableCannotBeRestored() {
        Table source = declare("orders", true);
        declare("plain", false);
        time.pass(1_000);
        assertThat(kind(restore("copy", new RestoreSource(null, "orders", null, 0))))
                .as("nothing is archived yet")
                .isEqualTo(Kind.INVALID_RESTORE_TIME);
        archive(source, 62_000, 90_000);
        time.pass(MINUTE);

        assertThat(restore("copy", new RestoreSource(null, "orders", null, 91_000)))
                .isEqualTo(new Reply.Rejected(
                        Kind.INVALID_RESTORE_TIME,
                        "The time 1970-01-01T00:01:31Z is too recent. The restore waits until table 'orders' has been"
                                + " archived up to it, which usually takes a minute"));
        assertThat(kind(restore("copy", new RestoreSource(null, "orders", null, 61_000))))
                .isEqualTo(Kind.INVALID_RESTORE_TIME);
        assertThat(kind(restore("copy", new RestoreSource(null, "plain", null, 0))))
                .isEqualTo(Kind.RECOVERY_UNAVAILABLE);
        assertThat(kind(restore("copy", new RestoreSource(null, "none", null, 0))))
                .isEqualTo(Kind.TABLE_NOT_FOUND);
        assertThat(kind(restore("copy", new RestoreSource(ARN + "orders/backup/b1", null, null, 0))))
                .isEqualTo(Kind.BACKUP_NOT_FOUND);
        assertThat(kind(restore("copy", new RestoreSource(null, null, ARN + "orders/import/i1", 0))))
                .isEqualTo(Kind.NOT_FOUND);
        assertThat(now("copy")).isNull();
    }

    /** The manifest restates the source's key schema by hand. */
    @Test
    void shouldNotRestoreATableWithAnotherKey() {
        Table source = declare("orders", true);
        time.pass(1_000);
        archive(source, 62_000, 90_000);
        TableDefinition same = definition("copy", null);
        TableDefinition other =
                same.withAttributes(List.of(new TableDefinition.AttributeDefinition("pk", TableDefinition.KeyType.N)));

        Reply reply = tables.declare(other, null, "uid", new RestoreSource(null, "orders", null, 0))
                .toCompletableFuture()
                .join();

        assertThat(reply)
                .isEqualTo(new Reply.Rejected(
                        Kind.VALIDATION, "A restored table must have the key of its source: pk (HASH, type S)"));
        assertThat(now("copy")).isNull();
    }

    private static Kind kind(Reply reply) {
        return ((Reply.Rejected) reply).kind();
    }
}
