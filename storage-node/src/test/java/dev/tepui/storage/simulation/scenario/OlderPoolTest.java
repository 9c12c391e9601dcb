package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool that is older than the previous release. The simulation fails if a member writes to a log meanwhile. */
@IntegrationTest
class OlderPoolTest {
    @Test
    void shouldServeNothingUntilAllMembersHaveRestartedTogether(@TempDir Path directory) {
        Scripts.run(directory, new Setup(1, 1, 1, PoolVersion.PREVIOUS - 1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            world.loop().pause(60_000);
            for (SimulatedMember member : pool.members()) {
                assertThat(member.isReady()).isFalse();
                assertThat(member.status().toString()).contains("has not raised its version to 15");
                assertThat(member.admin("POST", "/v1/fences", "{}").isSuccess()).isFalse();
            }

            pool.upgradeTogether();

            pool.awaitVersion(PoolVersion.NEWEST);
            assertThat(pool.client().once("ListTables", "{}").isSuccess()).isTrue();
        });
    }
}
