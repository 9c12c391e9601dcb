package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member starts with the catalogue of its last flush, which may be of any age. */
@IntegrationTest
class RestartedMemberTest {
    @Test
    void shouldNotServeClientsBeforeItsCatalogueHasCaughtUp(@TempDir Path directory) {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            Tables tables = new Tables(world, pool);
            tables.create("deleted");
            SimulatedMember member = pool.members().getLast();
            member.stop();
            tables.delete("deleted");
            // DescribeTable is eventually consistent on the running members, too.
            world.loop().pause(1_000);
            Runnable heal = world.partition((from, to) -> to == member);

            member.start();

            assertThat(member.isReady()).isFalse();
            for (int request = 0; request < 20; request++) {
                assertThat(tables.describe("deleted").error()).isEqualTo("ResourceNotFoundException");
            }
            heal.run();
            pool.awaitReady();
        });
    }

    /** Eventually consistent reads must remain possible without a quorum. */
    @Test
    void shouldOpenItsPortWithoutAQuorum(@TempDir Path directory) {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            pool.members().getFirst().stop();
            pool.members().forEach(SimulatedMember::crash);

            pool.members().getFirst().start();
            world.loop().pause(6_000);

            assertThat(pool.client().once("DescribeLimits", "{}").status()).isEqualTo(200);
        });
    }
}
