package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.simulation.cluster.PoolIntegrity;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults at the steps of splits and moves that random runs rarely hit. */
@IntegrationTest
class InterruptedPlacementTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepTheSplitEntryForTheMemberThatTheNewGroupNeeds() {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            String address = pool.groups().leader(0).status().leader();
            List<SimulatedMember> followers = new ArrayList<>(pool.members());
            SimulatedMember leader = followers.stream()
                    .filter(member -> member.address().equals(address))
                    .findAny()
                    .orElseThrow();
            followers.remove(leader);

            leader.admin("POST", "/v1/groups/0/split", "").expecting();
            followers.getFirst().crash();
            while (leader.store().get(Family.STATISTICS, StoreLayout.ownership(0)) == null) {
                world.loop().pause(1);
            }
            followers.getLast().crash();
            followers.getLast().loseVolume();
            world.loop().pause(120_000);
            followers.forEach(SimulatedMember::start);

            Tables tables = new Tables(world, pool);
            tables.create("orders");
            assertThat(tables.scan("orders")).isEmpty();
            pool.awaitReady();
        });
    }

    @Test
    void shouldDeleteAMovedReplicaAfterAReadError() {
        Scripts.run(directory, new Setup(2, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            Tables tables = new Tables(world, pool);
            tables.create("orders");
            for (int i = 0; i < 40; i++) {
                pool.client().persistently("PutItem", "{'TableName': 'orders', 'Item': {'pk': {'S': 'order-%d'}}}", i);
            }
            SimulatedMember member = pool.members().get(1);

            pool.setLatency(5);
            CompletableFuture<Void> grown = world.loop().main().spawn("growth", pool::grow);
            // The member has stopped its replica, and asks the leader again before it deletes it.
            while (pool.groups().replicasOn(member.address()) == 3) {
                world.loop().pause(1);
            }
            pool.integrity().beginReadErrors(member, true);
            world.loop().pause(100);
            pool.integrity().endReadErrors(member);
            grown.join();
            tables.delete("orders");

            world.await(
                    "the deletion",
                    () -> PoolIntegrity.itemKeys(member, "order-").isEmpty());
        });
    }
}
