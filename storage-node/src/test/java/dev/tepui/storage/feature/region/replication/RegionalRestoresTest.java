package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.AttributeListRegistry;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.SharedRestore;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.request.placement.Groups.UnavailableException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The decisions of region west, whose table replicates with the table "east-1" in region east. */
class RegionalRestoresTest {
    private static final String EAST = "east";
    private static final Generation.Restore FROM_EAST = new Generation.Restore("run", "east-1", "");
    private static final TableDefinition DEFINITION = new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.S)),
                    List.of(new KeyElement("pk", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE)
            .withReplicas(List.of(EAST));

    private final Table current = joined(new Table(1, "west-1", DEFINITION, Table.Status.ACTIVE, null, 0), "east-1");
    private Table staged;

    private static Table joined(Table table, String eastId) {
        TableReplica east = new TableReplica(EAST, eastId, true, TableReplica.Status.ACTIVE, null);
        return table.withStatus(Table.Status.ACTIVE)
                .withStored(new TableReplicas(
                        new VersioningSettings(9, "west"),
                        false,
                        false,
                        true,
                        true,
                        true,
                        null,
                        List.of(east),
                        TombstoneWatermark.NONE));
    }

    private static SharedTable eastTable(String id, String westId) {
        return new SharedTable(
                "orders", id, "keys", true, true, Set.of(), Map.of("west", new Link(westId, true)), null);
    }

    private static Map<String, RemoteReplicaView> east(String id, String westId, long silentMillis) {
        return Map.of(EAST, new RemoteReplicaView(true, true, eastTable(id, westId), silentMillis));
    }

    private static SharedRestore staging(String requestedFor, boolean isReady) {
        return new SharedRestore("orders", "run", requestedFor, "east-1", eastTable("east-2", "west-2"), isReady);
    }

    private static SharedRestore switched(String replaces) {
        return new SharedRestore("orders", "run", replaces, replaces, null, true);
    }

    private RegionalRestores hearing(SharedRestore... restores) {
        Catalogue catalogue = new Catalogue(
                7,
                new TreeMap<>(Map.of("orders", current)),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new Catalogue.Settings(SweepSettings.STANDARD, Quotas.UNLIMITED, Tenants.NONE),
                AttributeListRegistry.NONE,
                null,
                PoolVersion.PREVIOUS,
                null,
                new TreeMap<>(staged == null ? Map.of() : Map.of("2", staged)),
                new TreeMap<>());
        return new RegionalRestores("west", catalogue, Map.of(EAST, List.of(restores)));
    }

    private void stage(Generation.Restore restore) {
        staged = joined(Generations.stage(current, restore, 2, "west-2", 0), "east-2");
    }

    private static Command action(RestoreAction action) {
        return new Command.AdvanceRestore(2, action, 0);
    }

    @Test
    void shouldFollowARestoreOfTheTableThatItReplicatesWith() {
        assertThat(hearing(staging("east-1", false)).next(current, east("east-1", "west-1", 0), 0))
                .get()
                .extracting(command -> ((Command.StageRestore) command).restore())
                .isEqualTo(FROM_EAST);
        assertThat(hearing(switched("east-1")).next(current, east("east-2", null, 0), 0))
                .containsInstanceOf(Command.StageRestore.class);
    }

    @Test
    void shouldNeverReplaceItsItemsForAnUnrelatedTable() {
        assertThat(hearing(switched("recreated")).next(current, east("east-2", null, 0), 0))
                .isEmpty();
    }

    @Test
    void shouldPairEachGenerationWithThatOfTheSameRestore() {
        stage(FROM_EAST);
        Map<String, RemoteReplicaView> before = east("east-1", "west-1", 0);
        Map<String, RemoteReplicaView> after = east("east-2", "west-2", 0);

        assertThat(hearing(staging("east-1", false)).counterparts(current, before))
                .isEqualTo(before);
        assertThat(hearing(staging("east-1", false)).counterparts(staged, before))
                .isEqualTo(after);
        assertThat(hearing().counterparts(staged, before).get(EAST).table()).isNull();
        assertThat(hearing(switched("east-1")).counterparts(staged, after)).isEqualTo(after);
        assertThat(hearing(switched("east-1")).counterparts(current, after))
                .containsEntry(EAST, RemoteReplicaView.UNKNOWN);
    }

    @Test
    void shouldSwitchAfterTheRequestingRegionAndDiscardWhenThatCancels() {
        stage(FROM_EAST);

        assertThat(hearing(staging("east-1", true)).next(current, east("east-1", "west-1", 0), 0))
                .isEmpty();
        assertThat(hearing().next(current, Map.of(EAST, RemoteReplicaView.UNKNOWN), 0))
                .isEmpty();
        assertThat(hearing(switched("east-1")).next(current, east("east-2", "west-2", 0), 0))
                .contains(action(RestoreAction.SWITCH));
        assertThat(hearing().next(current, east("east-1", "west-1", 0), 0)).contains(action(RestoreAction.DISCARD));
    }

    @Test
    void shouldSwitchOnlyIfAllGroupsHaveQuorum() {
        InMemoryPool pool = new InMemoryPool();
        Queue<Runnable> responses = new ArrayDeque<>();
        pool.respondOn(responses::add);
        long before = pool.appliedIndex(Replica.CATALOGUE);

        pool.fail(() -> new UnavailableException("no quorum"));
        CompletionStage<?> failed = RegionPeerPoller.advanceRestore(pool, action(RestoreAction.SWITCH));
        assertThat(pool.consistencyOfReads()).hasSize(pool.count()).containsOnly(true);
        pool.fail(null);
        pool.respondOn(Runnable::run);
        responses.forEach(Runnable::run);

        assertThat(failed.toCompletableFuture()).isCompletedExceptionally();
        assertThat(pool.appliedIndex(Replica.CATALOGUE)).isEqualTo(before);

        RegionPeerPoller.advanceRestore(pool, action(RestoreAction.SWITCH));

        assertThat(pool.appliedIndex(Replica.CATALOGUE)).isGreaterThan(before);
    }

    @Test
    void shouldSwitchFirstOnlyWhileEveryRegionReportsThatItIsReady() {
        stage(new Generation.Restore("run", "west-1", "a source"));

        assertThat(hearing().next(current, east("east-1", "west-1", 0), 0))
                .as("an older release")
                .isEmpty();
        assertThat(hearing(staging("west-1", false)).next(current, east("east-1", "west-1", 0), 0))
                .isEmpty();
        assertThat(hearing(staging("west-1", true)).next(current, east("east-1", "west-1", 9_000), 0))
                .isEmpty();
        assertThat(hearing(staging("west-1", true)).next(current, east("east-1", "west-1", 0), 0))
                .contains(action(RestoreAction.SWITCH));
    }
}
