package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that rejoins asks to be removed first, and a duplicate of that request can arrive after it has joined. */
@IntegrationTest
class LateRemovalTest {
    @ParameterizedTest
    @ValueSource(ints = {Replica.CATALOGUE, 0})
    void shouldAddAVoterAgainThatALateRequestHasRemoved(int group, @TempDir Path directory) {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            Replica leader = pool.groups().leader(group);
            String follower = pool.members().stream()
                    .map(SimulatedMember::address)
                    .filter(address -> !address.equals(leader.status().leader()))
                    .findFirst()
                    .orElseThrow();

            leader.removeMember(follower).toCompletableFuture().join();

            assertThat(leader.status().peers()).doesNotContain(follower);
            world.await("the voter", () -> leader.status().peers().contains(follower));
            pool.awaitReady();
        });
    }
}
