package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.table.Generation.Phase;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore in place on the real state machines. Every step runs in a new instance, as after a failover. */
class InPlaceRestoresTest {
    private static final long NOW = 1_764_000_000_000L;
    private static final String NAME = "orders";
    private static final Bytes ITEM = new Bytes(ItemCodec.encode(new Item(Map.of("pk", new AttributeValue.S("a")))));

    private final MachineGroups groups = new MachineGroups(2);
    private final VirtualTime time = new VirtualTime();
    private final AtomicLong clock = new AtomicLong(NOW);
    private final ReplicatedTables tables = new ReplicatedTables(
            groups,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(groups::catalogue, () -> 0),
            time,
            new ReplicatedTables.Identity(
                    () -> new UUID(1, clock.incrementAndGet()),
                    FakePoolTime.of(clock::incrementAndGet),
                    () -> "pool",
                    "east"));
    private Table original;

    @BeforeEach
    void declareTableWithBackups() {
        catalogue(new Command.PlacePool(MemberList.parse("a/a", 1), 1, 2));
        tables.declare(definition(null), "resource");
        for (String id : List.of("monday", "tuesday")) {
            catalogue(new Command.BeginBackup(
                    id, id, NAME, new Archive("pool", current().id(), id, 2), null, NOW));
            catalogue(new Command.FinishBackup(id, NOW, 0, 0, List.of()));
        }
        runSteps();
        original = current();
    }

    private static TableDefinition definition(StreamSpecification stream) {
        return new TableDefinition(
                NAME,
                List.of(new AttributeDefinition("pk", KeyType.S)),
                List.of(new KeyElement("pk", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE.withStream(stream));
    }

    private Reply catalogue(Command command) {
        return groups.apply(Replica.CATALOGUE, command);
    }

    private Table current() {
        return groups.catalogue().get(NAME);
    }

    private Table staged() {
        return groups.catalogue().stagedFor(original);
    }

    private Reply begin(String backup) {
        RestoreSource source = new RestoreSource("arn:table/" + NAME + "/backup/" + backup, null, null, 0);
        return tables.restoreInPlace(NAME, original.id(), source)
                .toCompletableFuture()
                .join();
    }

    private void finishLoading(Job.Failure failure) {
        Job job = groups.catalogue().loadingJob(staged());
        for (int part = 0; failure == null && part < job.parts(); part++) {
            catalogue(new Command.FinishPart(job.id(), part, Job.Counts.NONE));
        }
        catalogue(new Command.FinishJob(job.id(), failure, NOW));
    }

    private GenerationSealStep sealing() {
        return new GenerationSealStep(groups, FakePoolTime.of(clock::incrementAndGet), time);
    }

    private void runSteps() {
        for (int round = 0; round < 10; round++) {
            for (Table table : groups.catalogue().allTables()) {
                FinalBackupStep lastMoments = new FinalBackupStep(groups, () -> "pool", FakePoolTime.of(() -> NOW));
                Stream.of(
                                sealing(),
                                new TableRemovalStep(groups, groups::catalogue, lastMoments),
                                new ConsumerPropagationStep(groups, () -> false),
                                new RestoreSwitchStep(groups, groups::catalogue, sealing()),
                                new ReplacedTableReleaseStep(
                                        groups, groups::catalogue, lastMoments, FakePoolTime.of(clock::get), false))
                        .filter(step -> step.isNeeded(table))
                        .findFirst()
                        .ifPresent(
                                step -> step.take(table).toCompletableFuture().getNow(false));
            }
        }
    }

    /** Stops where a leader dies after the commit point, before any group is sealed. */
    private void switchWithoutSealing() {
        begin("monday");
        finishLoading(null);
        new ConsumerPropagationStep(groups, () -> false).take(staged());
        assertThat(advance(staged(), RestoreAction.SWITCH)).isEqualTo(new Reply.Done());
    }

    private Reply advance(Table table, RestoreAction action) {
        return catalogue(new Command.AdvanceRestore(table.number(), action, clock.incrementAndGet()));
    }

    private ItemKey key(int hash) {
        return new ItemKey(original.number(), hash, new Bytes(new byte[] {1}));
    }

    private Command.OfItem put(int hash) {
        return new Command.PutItem(new ItemWrite(key(hash), null, ItemWrite.Returns.NOTHING, null), ITEM);
    }

    private ReadReply read(Read read) {
        return groups.read(0, read, true).toCompletableFuture().join();
    }

    private static Kind kind(Reply reply) {
        return ((Reply.Rejected) reply).kind();
    }

    @Test
    void shouldKeepTheInheritedHashSeedAfterTheSwitch() {
        begin("monday");
        finishLoading(null);
        runSteps();

        assertThat(current().number()).isNotEqualTo(original.number());
        assertThat(current().hashSeed()).isEqualTo(original.number());
    }

    @Test
    void shouldReplaceTheTableOnceHoweverOftenItIsRequested() {
        assertThat(begin("monday")).isEqualTo(new Reply.TableIs(original));
        assertThat(begin("monday")).isEqualTo(new Reply.TableIs(original));
        assertThat(groups.catalogue().jobs()).hasSize(1);
        assertThat(groups.catalogue().tables()).containsExactly(Map.entry(NAME, original));

        finishLoading(null);
        runSteps();

        Table restored = current();
        assertThat(restored.id()).isNotEqualTo(original.id());
        assertThat(restored.generation().phase()).isEqualTo(Phase.CURRENT);
        assertThat(restored)
                .extracting(Table::definition, Table::resource, Table::createdAtMillis)
                .containsExactly(original.definition(), "resource", original.createdAtMillis());
        assertThat(kind(begin("monday"))).isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(groups.catalogue().allTables()).containsExactly(restored);
    }

    @Test
    void shouldOpenOnlyAfterPreparedTransactionsHaveFinishedInTheReplacedData() {
        Transaction transaction = new Transaction(new UUID(2, 2), 1, List.of(0, 1), 0, null);
        groups.apply(0, new Command.PrepareTransaction(transaction, List.of(put(7))));
        switchWithoutSealing();

        sealing().take(groups.catalogue().withId(original.id()));
        time.pass(1_000);

        assertThat(current().generation().phase()).isEqualTo(Phase.OPENING);
        Read.GetRange all = new Read.GetRange(
                original.number(), KeyCodec.hashes(0, 9).from(), null, Read.Direction.FORWARD, 9, 999);
        assertThat(groups.apply(0, put(8))).isEqualTo(new Reply.NoSuchTable());
        assertThat(groups.apply(0, new Command.DeleteExpired(original.number(), 1, List.of(), null)))
                .isEqualTo(new Reply.NoSuchTable());

        groups.apply(0, new Command.FinishTransaction(transaction.id(), true));
        time.pass(100);

        assertThat(current().generation().phase()).isEqualTo(Phase.CURRENT);
        assertThat(Stream.of(new Read.GetItem(key(7)), new Read.GetItems(List.of(key(7))), all)
                        .map(this::read))
                .containsOnly(new ReadReply.NoSuchTable());
        assertThat(((ReadReply.Page) read(new Read.CopyRange(all))).items()).containsExactly(ITEM);
    }

    @Test
    void shouldNotTakeTheReplacedItemsForTheLatestRecoveryPoint() {
        begin("monday");
        finishLoading(null);
        runSteps();
        Archive archive = new Archive("pool", original.id(), "undo", 2);
        catalogue(new Command.KeepBackups(List.of(Backup.ofEndedArchive(original, archive, NOW, null, 2 * NOW))));
        assertThat(groups.catalogue().systemBackupOf(original.id())).isNotNull();

        Reply reply = tables.restoreInPlace(NAME, current().id(), new RestoreSource(null, NAME, null, 0))
                .toCompletableFuture()
                .join();

        assertThat(kind(reply)).isEqualTo(Kind.RECOVERY_UNAVAILABLE);
    }

    @Test
    void shouldNotSwitchBeforeTheItemsAreLoaded() {
        begin("monday");

        assertThat(kind(advance(staged(), RestoreAction.SWITCH))).isEqualTo(Kind.RESOURCE_IN_USE);
        runSteps();

        assertThat(current()).isEqualTo(original);
    }

    @Test
    void shouldRecordChangesForAStreamThatWasEnabledDuringTheRestore() {
        begin("monday");
        tables.declare(definition(new StreamSpecification(ViewType.NEW_IMAGE)), "resource");
        runSteps();
        String label = current().streams().latest().label();

        finishLoading(null);
        runSteps();

        assertThat(current().streams().latest().status()).isEqualTo(TableStream.Status.ENABLED);
        assertThat(current().streams().latest().label()).isNotEqualTo(label);
        assertThat(groups.catalogue()
                        .predecessorsOf(current())
                        .getFirst()
                        .streams()
                        .find(label)
                        .status())
                .isEqualTo(TableStream.Status.DISABLED);
    }

    @Test
    void shouldLeaveTheTableAloneWhenCancelled() {
        begin("monday");

        tables.cancelRestoreInPlace(NAME);
        runSteps();

        assertThat(groups.catalogue().allTables()).containsExactly(original);
        assertThat(groups.apply(0, put(8))).isInstanceOf(Reply.Written.class);
    }

    @Test
    void shouldBeginAgainWhenTheSourceChanges() {
        begin("monday");

        assertThat(kind(begin("tuesday"))).isEqualTo(Kind.RESOURCE_IN_USE);
        runSteps();
        begin("tuesday");

        assertThat(((Job.Restore) groups.catalogue().loadingJob(staged()).work()).backup())
                .isEqualTo("tuesday");
    }

    @Test
    void shouldLeaveTheTableAloneAndReportWhyWhenLoadingFails() {
        begin("monday");

        finishLoading(new Job.Failure(Job.Failure.DAMAGED_ARCHIVE, "an object is missing"));
        runSteps();

        assertThat(groups.catalogue().allTables()).containsExactly(original);
        assertThat(((Reply.Rejected) begin("monday")).message()).endsWith("an object is missing");
    }

    @Test
    void shouldLeaveNothingWhenTheTableIsDeletedBeforeTheSwitch() {
        begin("monday");

        tables.delete(NAME, null);
        runSteps();

        assertThat(groups.catalogue().allTables()).isEmpty();
        assertThat(catalogue(new Command.RemoveBackup("monday"))).isInstanceOf(Reply.BackupIs.class);
    }

    @Test
    void shouldLeaveNothingWhenTheTableIsDeletedDuringTheSwitch() {
        switchWithoutSealing();

        // A request that read the table before the switch still finds it.
        tables.pinnedTo(original).delete(NAME, null);
        runSteps();

        assertThat(groups.catalogue().allTables()).isEmpty();
    }

    @Test
    void shouldSplitNoGroupUntilTheSwitchIsComplete() {
        switchWithoutSealing();
        assertThat(kind(catalogue(new Command.BeginSplit(1, 0xC000)))).isEqualTo(Kind.RESOURCE_IN_USE);

        runSteps();

        assertThat(catalogue(new Command.BeginSplit(1, 0xC000))).isEqualTo(new Reply.Done());
    }

    @Test
    void shouldKeepAHiddenGenerationHiddenInAForcedRecovery() {
        switchWithoutSealing();
        Table serving = current();

        catalogue(new Command.FinishRecovery(1, List.of()));

        assertThat(current().generation()).isEqualTo(serving.generation());
        assertThat(groups.catalogue().withId(original.id()).generation().phase())
                .isEqualTo(Phase.SEALING);
    }

    @Test
    void shouldKeepATableSealedInBothHalvesOfASplit() {
        groups.applyToAll(new Command.SealTable(original.number(), 1));

        groups.split(1, 0xC000);

        assertThat(groups.apply(1, put(0x9000))).isEqualTo(new Reply.NoSuchTable());
        assertThat(groups.apply(2, put(0xD000))).isEqualTo(new Reply.NoSuchTable());
    }
}
