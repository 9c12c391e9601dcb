package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SharedSettingsSyncTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String REJECTION = "spec.timeToLive is applied by argocd";
    private static final TableDefinitionJson DEFINITIONS =
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS));

    private final VirtualTime time = new VirtualTime();
    private final List<TableChange> asked = new ArrayList<>();
    private final SharedSettingsSync following =
            new SharedSettingsSync(DEFINITIONS, () -> new Catalogue(1, new TreeMap<>()), new Rejecting(), time);

    /** An operator whose resources are applied by another field manager. */
    private final class Rejecting implements Provisioning {
        @Override
        public CompletionStage<Table> create(TableDefinition definition, byte[] json, Attempt attemptOrNull) {
            throw new IllegalStateException("this test creates no tables");
        }

        @Override
        public CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull) {
            throw new IllegalStateException("this test creates no tables");
        }

        @Override
        public CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull) {
            asked.add(change);
            return CompletableFuture.failedFuture(new RejectedException(Reply.Rejected.Kind.VALIDATION, REJECTION));
        }

        @Override
        public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
            throw new IllegalStateException("this test deletes no tables");
        }
    }

    /** The resource wins, the conflict is reported, and the change is not retried constantly. */
    @Test
    void shouldReportSettingsThatTheResourceRejects() {
        JoinSimulation world = joined();
        Table here = world.table(EAST);
        Table there = expiring(merged(world.table(WEST), Map.of()), 1_764_000_900_000L);
        Map<String, RemoteReplicaView> others = heard(there);
        TableReplicas known = here.consumers().replicas();

        TableReplicas latest = following.latest(here.id(), known, others);
        Table behind = here.withStored(latest);
        following.follow(behind);
        following.follow(behind);

        assertThat(latest.settings().wanted())
                .isEqualTo(there.consumers().replicas().settings().wanted());
        assertThat(asked).containsExactly(TableChange.of(new TimeToLiveSpecification("expires", true)));
        SharedTable reported = LocalTableAdvertiser.shared(behind);
        assertThat(following.notes(behind, reported, others))
                .isEqualTo(Map.of(WEST, "This region cannot apply the shared settings: " + REJECTION));

        time.pass(31_000);
        following.follow(behind);
        assertThat(asked).hasSize(2);
    }

    @Test
    void shouldReportAConflictingManifestInBothRegionsUntilItIsCorrected() {
        JoinSimulation world = joined();
        Table here = merged(world.table(EAST), Map.of());
        Table there = expiring(merged(world.table(WEST), Map.of()), 1_764_000_900_000L);

        here = merged(here, heard(there));
        following.follow(here);
        here = merged(here, heard(there));

        assertThat(following.notes(here, LocalTableAdvertiser.shared(here), heard(there)))
                .isEqualTo(Map.of(WEST, "This region cannot apply the shared settings: " + REJECTION));
        assertThat(following.notes(there, LocalTableAdvertiser.shared(there), heardFromEast(here)))
                .isEqualTo(Map.of(EAST, "That region cannot apply the shared settings: " + REJECTION));

        here = expiring(here, 1_764_000_950_000L);
        following.follow(here);
        here = merged(here, heard(there));

        assertThat(following.notes(here, LocalTableAdvertiser.shared(here), heard(there)))
                .isEmpty();
        assertThat(following.notes(there, LocalTableAdvertiser.shared(there), heardFromEast(here)))
                .isEmpty();
    }

    @Test
    void shouldTakeTheSettingsOfANewReplicaOnceItHasGivenThemVersions() {
        JoinSimulation world = joined();
        Table here = merged(world.table(EAST), Map.of());
        Table there = expiring(world.table(WEST), 1_764_000_900_000L);
        assertThat(merged(here, heard(there))).isEqualTo(here);

        following.follow(merged(here, heard(merged(there, Map.of()))));

        assertThat(asked).containsExactly(TableChange.of(new TimeToLiveSpecification("expires", true)));
    }

    private Table merged(Table table, Map<String, RemoteReplicaView> others) {
        return table.withStored(following.latest(table.id(), table.consumers().replicas(), others));
    }

    private static Table expiring(Table table, long nowMillis) {
        TableChange change = TableChange.of(new TimeToLiveSpecification("expires", true));
        return table.with(change.applyTo(table.definition()), nowMillis, 100);
    }

    private static Map<String, RemoteReplicaView> heardFromEast(Table table) {
        return Map.of(EAST, new RemoteReplicaView(true, true, LocalTableAdvertiser.shared(table), 0));
    }

    private static JoinSimulation joined() {
        JoinSimulation world = new JoinSimulation(EAST, WEST);
        world.create(EAST, KeyType.S, List.of(WEST));
        world.create(WEST, KeyType.S, List.of(EAST));
        world.rounds(5);
        return world;
    }

    private static Map<String, RemoteReplicaView> heard(Table there) {
        return Map.of(WEST, new RemoteReplicaView(true, true, LocalTableAdvertiser.shared(there), 0));
    }
}
