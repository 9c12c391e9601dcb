// This file may be long, because its cases cover one decision and share their steps.
package dev.tepui.storage.feature.backup.archiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Takeover.LostTable;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.control.catalogue.PlaceholderRemoval;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which tables a new pool holds back after a total loss, and from which backups it would restore them. */
class PredecessorRecoveryTest {
    /** Two heartbeats of a pool with the default archive interval, and the margin. */
    private static final long TIMEOUT_MILLIS = 135_000;

    private final VirtualTime time = new VirtualTime();
    private final MemoryObjectStore store = new MemoryObjectStore();
    private final ArchiveTaskFixture old = new ArchiveTaskFixture("old", time, store);
    private final ArchiveTaskFixture young = new ArchiveTaskFixture("young", time, store);
    private Table orders;

    @BeforeEach
    void archiveOrders() {
        time.pass(100_000);
        live(old);
        orders = old.declare("orders", true);
        old.copied(orders, orders.continuousBackups().archive(), 102_000, 130_000);
        time.pass(30_000);
        live(old);
    }

    @Test
    void shouldHoldTablesAtOnceAndTakeThemOverAfterTwoMissedHeartbeats() {
        time.pass(TIMEOUT_MILLIS - 1);
        live(young);

        assertThat(takeover(young).predecessors()).containsExactly("old");
        assertThat(point(young, "orders")).isEmpty();
        assertThat(create(young, orders.definition(), null))
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.message()).contains("held back"));

        time.pass(1);
        live(young);

        assertThat(takeover(young).isTakenOver()).isTrue();
        assertThat(point(young, "orders").orElseThrow().atMillis()).isEqualTo(130_000);
        assertThat(create(young, orders.definition(), null)).isInstanceOf(Reply.Rejected.class);
        assertThat(create(young, old.declare("new", false).definition(), null)).isInstanceOf(Reply.TableIs.class);
    }

    @Test
    void shouldHoldATableThatWasCreatedBeforeThePoolHadItsObjectStore() {
        Table empty = young.declare("orders", false);
        young.declare("carts", false);

        succeed(young);

        assertThat(held(young)).containsExactly("orders");
        assertThat(takeover(young).placeholder("orders", young.catalogue())).contains(empty);
        assertThat(point(young, "orders").orElseThrow().atMillis()).isEqualTo(130_000);
        assertThat(create(young, empty.definition(), null)).asString().contains("already exists");
        assertThat(takeover(young).lineages(young.catalogue()))
                .filteredOn(lineage -> lineage.name().equals("orders"))
                .as("what a successor restores automatically")
                .containsExactly(new TableLineage("orders", List.of(), List.of()));
    }

    @Test
    void shouldRemoveOnlyAPlaceholderWithoutItems() {
        Table table = young.declare("orders", false);
        succeed(young);
        PlaceholderRemoval removal = new PlaceholderRemoval(tables(young), young.calm);
        ItemKey key = Machines.key(table.number(), 0, 1);

        young.calm.write(0, Machines.put(key, Machines.item(1)));
        assertThat(removal.remove("orders", null).toCompletableFuture().getNow(null))
                .asString()
                .contains("has items");
        young.calm.write(0, Machines.delete(key));
        young.apply(new Command.ChangeTable(
                "orders",
                TableChange.builder()
                        .simple(SimpleSettings.NONE.withDeletionProtection(true))
                        .build(),
                time.nowMillis()));
        assertThat(removal.remove("orders", null)).isCompleted();

        assertThat(young.catalogue().get("orders").status()).isEqualTo(Table.Status.DELETING);
        assertThat(young.calm.write(0, Machines.put(key, Machines.item(1))))
                .as("a write of a member that does not know of the deletion yet")
                .isCompletedWithValue(new Reply.NoSuchTable());
        assertThat(held(young)).containsExactly("orders");
    }

    @Test
    void shouldReopenAPlaceholderAfterAnInterruptedRemoval() {
        Table table = young.declare("orders", false);
        succeed(young);
        young.calm.write(0, new Command.SealTable(table.number(), 1));

        new PlaceholderRemoval(tables(young), young.calm).reopen("orders", null);

        assertThat(young.calm.write(0, Machines.put(Machines.key(table.number(), 0, 1), Machines.item(1))))
                .isCompletedWithValueMatching(Reply.Written.class::isInstance);
    }

    @Test
    void shouldSearchAgainInACorrectedLocation() {
        young.parts().takeover().update(takeover -> takeover.found(List.of(), List.of()));
        young.declare("orders", false);
        time.pass(TIMEOUT_MILLIS);

        new PoolStateWriter(young.parts(), young.urgency).run();
        live(young);

        assertThat(held(young)).containsExactly("orders");
    }

    @Test
    void shouldTakeOverAPoolThatIsDeclaredDead() {
        declareOldLost();

        assertThat(takeover(young).isTakenOver()).isTrue();
        assertThat(point(young, "orders")).isPresent();
    }

    @Test
    void shouldCreateOnlyExplicitlyEmptyTablesWhileTheStoreIsUnreadable() {
        store.failWith(new ObjectStoreException(ObjectStoreException.Kind.CREDENTIALS, "it needs key-1", null));
        assertThatThrownBy(() -> new LostPoolTakeover(young.parts()).run()).isInstanceOf(ObjectStoreException.class);

        assertThat(create(young, old.declare("cache", false).definition(), RestoreSource.EMPTY))
                .isInstanceOf(Reply.TableIs.class);
        assertThatThrownBy(() -> create(young, orders.definition(), null))
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(Groups.UnavailableException.class)
                .hasMessageContaining("it needs key-1");

        store.failWith(null);
        live(young);

        assertThat(takeover(young).problem()).isNull();
        assertThat(held(young)).containsExactly("orders");
    }

    @Test
    void shouldWaitUntilADamagedStateOfThePredecessorIsRepaired() {
        damage("pools/old/states/");
        damage("pools/old/inventories/");

        assertThatThrownBy(() -> succeed(young)).isInstanceOf(ObjectStoreException.class);
        assertThatThrownBy(() -> create(young, orders.definition(), null))
                .hasCauseInstanceOf(Groups.UnavailableException.class)
                .hasMessageContainingAll("pools/old/states/", "add old to spec.objectStore.recovery.lostPools");

        live(old);
        succeed(young);

        assertThat(takeover(young).problem()).isNull();
        assertThat(point(young, "orders").orElseThrow().atMillis()).isEqualTo(130_000);
    }

    @Test
    void shouldHoldTheTablesOfADamagedPredecessorThatIsDeclaredDead() {
        old.backUp(orders, "1");
        live(old);
        damage("pools/old/states/");
        assertThatThrownBy(() -> succeed(young)).isInstanceOf(ObjectStoreException.class);

        declareOldLost();

        assertThat(takeover(young).isTakenOver()).isTrue();
        assertThat(takeover(young).problem()).isNull();
        assertThat(young.catalogue().backups()).containsOnlyKeys("1");
        assertThat(point(young, "orders")).as("the backup may be outdated").isEmpty();
    }

    @Test
    void shouldNeverChooseAnOlderStateBecauseTheNewestIsDamaged() {
        time.pass(60_000);
        live(old);
        long version = old.parts().location().files().version();
        String newest = "pools/old/states/" + (Long.MAX_VALUE - version);
        damage(newest);
        assertThatThrownBy(() -> succeed(young)).hasMessageContainingAll(newest, "add old to");

        declareOldLost();

        assertThat(held(young)).containsExactly("orders");
        assertThat(point(young, "orders")).as("the automatic recovery point").isEmpty();
        assertThat(young.catalogue().backups().values())
                .as("the recovery points that an administrator can choose")
                .extracting(Backup::atMillis)
                .containsExactly(130_000L);
    }

    @Test
    void shouldNotWaitForADamagedPoolThatAppearedLater() {
        live(young);
        store.put("catalogues/drill", new byte[] {1, 2, 3});

        succeed(young);

        assertThat(takeover(young).isTakenOver()).isTrue();
        assertThat(point(young, "orders")).isPresent();
    }

    @Test
    void shouldRecoverOnceADamagedUnrelatedPoolIsDeclaredDead() {
        store.put("catalogues/drill", new byte[] {1, 2, 3});
        assertThatThrownBy(() -> succeed(young)).hasMessageContaining("add drill to");

        young.parts().takeover().update(takeover -> takeover.declaringLost(List.of("drill")));
        live(young);

        assertThat(point(young, "orders")).isPresent();
    }

    @Test
    void shouldHoldTablesWithoutContinuousBackupsButNoDeletedOnes() {
        Table carts = old.declare("carts", false);
        old.backUp(carts, "1");
        time.pass(1_000);
        Backup newest = old.backUp(carts, "2");
        old.declare("cache", false);
        Table retired = old.declare("retired", false);
        old.backUp(retired, "3");
        live(old);
        old.apply(new Command.BeginDeleteTable("retired", null));
        new InventoryWriter(old.parts()).run();

        succeed(young);

        assertThat(held(young)).containsExactly("cache", "carts", "orders");
        assertThat(point(young, "carts")).contains(newest);
        assertThat(point(young, "cache")).isEmpty();
    }

    @Test
    void shouldNotRestoreTheBackupOfAnEarlierTableOfTheSameName() {
        Table first = old.declare("carts", false);
        old.backUp(first, "1");
        remove(old, first);
        old.apply(new Command.DeclareTable(first.definition(), null, null, "second carts", time.nowMillis()));
        live(old);

        succeed(young);

        assertThat(held(young)).contains("carts");
        assertThat(point(young, "carts")).isEmpty();
    }

    @Test
    void shouldKeepTheHoldWhenARestoreFails() {
        succeed(young);
        Table loading = restoreOrders(young);
        track(young, RegionLink.NONE);
        young.apply(
                new Command.FinishJob(loading.id(), new Job.Failure("DamagedArchive", "damaged"), time.nowMillis()));
        remove(young, loading);
        track(young, RegionLink.NONE);

        assertThat(create(young, orders.definition(), null)).isInstanceOf(Reply.Rejected.class);
    }

    @Test
    void shouldSurviveASecondLossAtEveryStageOfTheRecovery() {
        live(young);
        assertThat(pointOfASuccessor("before the takeover")).contains(130_000L);

        declareOldLost();
        assertThat(pointOfASuccessor("after the takeover")).contains(130_000L);

        Table loading = restoreOrders(young);
        live(young);
        assertThat(pointOfASuccessor("during the restore")).contains(130_000L);

        finishRestore(young, loading);
        assertThat(held(young)).isEmpty();
        assertThat(pointOfASuccessor("before the first backup")).contains(130_000L);

        Table restored = young.settle(young.catalogue().get("orders"));
        young.copied(restored, restored.continuousBackups().archive(), 131_000, 140_000);
        live(young);
        assertThat(pointOfASuccessor("after the first backup")).contains(140_000L);
    }

    @Test
    void shouldNotResurrectATableThatWasDeletedAfterItsRecovery() {
        succeed(young);
        Table restored = restoreOrders(young);
        finishRestore(young, restored);
        remove(young, restored);
        track(young, RegionLink.NONE);
        live(young);

        ArchiveTaskFixture third = new ArchiveTaskFixture("third", time, store);
        succeed(third);

        assertThat(held(young)).isEmpty();
        assertThat(held(third)).isEmpty();
    }

    @Test
    void shouldSupersedeAStateThatThePredecessorWroteWhileItShutDown() {
        declareOldLost();
        Table restored = restoreOrders(young);
        finishRestore(young, restored);
        remove(young, restored);
        track(young, RegionLink.NONE);
        time.pass(5_000);
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        live(young);

        ArchiveTaskFixture third = new ArchiveTaskFixture("third", time, store);
        succeed(third);

        assertThat(held(young)).isEmpty();
        assertThat(held(third)).isEmpty();
    }

    @Test
    void shouldNotSupersedeAPoolThatContinuedBesideADrill() {
        declareOldLost();
        finishRestore(young, restoreOrders(young));
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        live(old);
        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        live(young);

        assertThat(pointOfASuccessor("third")).isEmpty();
    }

    @Test
    void shouldNotBringBackDataThatWasGivenUp() {
        succeed(young);

        assertThat(create(young, orders.definition(), RestoreSource.EMPTY)).isInstanceOf(Reply.TableIs.class);
        live(young);

        assertThat(held(young)).isEmpty();
        assertThat(pointOfASuccessor("third")).isEmpty();
    }

    @Test
    void shouldNeverMistakeADrillForThePoolThatWentOn() {
        declareOldLost();
        finishRestore(young, restoreOrders(young));
        time.pass(60_000);
        old.copied(orders, orders.continuousBackups().archive(), 102_000, 190_000);
        live(old);

        assertThat(pointOfASuccessor("right after the drill")).isEmpty();

        time.pass(LostPoolTakeover.SILENCE_MILLIS);
        live(old);

        assertThat(held(old)).isEmpty();
        assertThat(old.catalogue().backups())
                .noneSatisfy((id, backup) -> assertThat(backup.archive().pool()).isEqualTo("old"));
        assertThat(pointOfASuccessor("later")).contains(190_000L);
    }

    @Test
    void shouldNotPreferADrillToThePoolThatWentOnAndWasThenDamaged() {
        declareOldLost();
        finishRestore(young, restoreOrders(young));
        time.pass(60_000);
        old.declare("carts", false);
        live(old);
        damage("pools/old/states/");

        ArchiveTaskFixture successor = new ArchiveTaskFixture("successor", time, store);
        successor.parts().takeover().update(takeover -> takeover.declaringLost(List.of("old", "young")));
        new LostPoolTakeover(successor.parts()).run();

        assertThat(held(successor)).containsExactly("carts", "orders");
        assertThat(point(successor, "orders")).isEmpty();
    }

    @Test
    void shouldHoldTheTablesOfAPoolWithoutAnInventory() {
        old.backUp(old.declare("carts", false), "1");
        live(old);
        store.names().stream().filter(name -> name.contains("/inventories/")).forEach(store::delete);

        succeed(young);

        assertThat(held(young)).containsExactly("carts", "orders");
        assertThat(point(young, "orders")).isPresent();
        assertThat(point(young, "carts")).as("it may have been deleted").isEmpty();
    }

    @Test
    void shouldHoldNothingInAnUpgradedPool() {
        young.establish();

        succeed(young);

        assertThat(held(young)).isEmpty();
    }

    @Test
    void shouldAdmitAReplicaOnlyWhileAPeerServesTheTable() {
        TableDefinition global = old.declare("accounts", false).definition().withReplicas(List.of("west"));
        remove(old, old.catalogue().get("accounts"));
        old.apply(new Command.DeclareTable(global, null, null, "global accounts", time.nowMillis()));
        live(old);
        live(young);

        track(young, new West(false));
        assertThat(create(young, global, null)).isInstanceOf(Reply.Rejected.class);

        track(young, new West(true));
        assertThat(create(young, global.withReplicas(List.of()), null)).isInstanceOf(Reply.Rejected.class);
        assertThat(create(young, global, null)).isInstanceOf(Reply.TableIs.class);
    }

    /** The region "west", whose table "accounts" has a replica in "east". */
    private record West(boolean isFilled) implements RegionLink {
        @Override
        public String here() {
            return "east";
        }

        @Override
        public List<String> others() {
            return List.of("west");
        }

        @Override
        public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
            Map<String, RegionHandshake.Link> links = Map.of("east", new RegionHandshake.Link(null, false));
            return CompletableFuture.completedFuture(new RegionHandshake(
                    region,
                    0,
                    List.of(new RegionHandshake.SharedTable(
                            "accounts", "id", "", true, isFilled, Set.of(), links, null)),
                    PoolVersion.NEWEST));
        }

        @Override
        public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
            throw new UnsupportedOperationException();
        }
    }

    private void damage(String prefix) {
        store.names().stream()
                .filter(name -> name.startsWith(prefix))
                .toList()
                .forEach(name -> store.put(name, new byte[] {1, 2, 3}));
    }

    private void declareOldLost() {
        young.parts().takeover().update(takeover -> takeover.declaringLost(List.of("old")));
        live(young);
    }

    /** The recovery point of "orders" if all pools were lost now. The successor leaves no objects behind. */
    private Optional<Long> pointOfASuccessor(String id) {
        List<String> before = List.copyOf(store.names());
        ArchiveTaskFixture successor = new ArchiveTaskFixture(id, time, store);
        successor.parts().takeover().update(takeover -> takeover.declaringLost(List.of("old", "young")));
        new LostPoolTakeover(successor.parts()).run();
        store.names().stream().filter(name -> !before.contains(name)).toList().forEach(store::delete);
        return point(successor, "orders").map(Backup::atMillis);
    }

    private Table restoreOrders(ArchiveTaskFixture world) {
        String arn = point(world, "orders").orElseThrow().arn("arn:aws:dynamodb:east:000000000000:table/orders");
        return ((Reply.TableIs) create(world, orders.definition(), new RestoreSource(arn, null, null, 0))).table();
    }

    private void finishRestore(ArchiveTaskFixture world, Table loading) {
        IntStream.range(0, ArchiveTaskFixture.GROUPS)
                .forEach(part -> world.apply(new Command.FinishPart(loading.id(), part, Job.Counts.NONE)));
        world.apply(new Command.FinishJob(loading.id(), null, time.nowMillis()));
        track(world, RegionLink.NONE);
        live(world);
    }

    private static void remove(ArchiveTaskFixture world, Table table) {
        world.apply(new Command.BeginDeleteTable(table.name(), null));
        world.apply(Command.ofAll(world.calm.layout(), new Command.RemoveTable(table.number())));
    }

    private Tables tables(ArchiveTaskFixture world) {
        return new ReplicatedTables(
                world.calm,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(world::catalogue, () -> 0),
                time,
                new ReplicatedTables.Identity(
                        UUID::randomUUID, FakePoolTime.of(time::nowMillis), () -> world.pool, "east"));
    }

    private Reply create(ArchiveTaskFixture world, TableDefinition definition, RestoreSource source) {
        Tables tables = tables(world);
        return new TableHoldGate(tables, world.calm, true)
                .admit(definition, source, admitted -> tables.declare(definition, null, null, admitted))
                .toCompletableFuture()
                .getNow(null);
    }

    private void succeed(ArchiveTaskFixture world) {
        time.pass(TIMEOUT_MILLIS);
        live(world);
    }

    private static void live(ArchiveTaskFixture world) {
        ArchiveContext parts = world.parts(60_000);
        Stream.of(
                        new LostPoolTakeover(parts),
                        new PoolStateWriter(parts, world.urgency),
                        new BackupDescriptionSync(parts),
                        new InventoryWriter(parts))
                .forEach(ArchiveTask::run);
    }

    private static void track(ArchiveTaskFixture world, RegionLink link) {
        assertThat(new HeldTableTracker(world.parts(), link).round()).isCompleted();
    }

    private static Takeover takeover(ArchiveTaskFixture world) {
        return world.catalogue().takeover();
    }

    private static List<String> held(ArchiveTaskFixture world) {
        return takeover(world).held().stream()
                .map(table -> table.lineage().name())
                .toList();
    }

    private static Optional<Backup> point(ArchiveTaskFixture world, String table) {
        LostTable lost = takeover(world).held(table).orElseThrow();
        return lost.lineage().recoveryPoint(world.catalogue());
    }
}
