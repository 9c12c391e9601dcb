package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members start while the third is down, and one of their clocks is days ahead. They cannot know which. */
@IntegrationTest
class WrongClockTest {
    private static final String TABLE = "orders";

    @TempDir
    private Path directory;

    @Test
    void shouldListTheParentShardsOfAStream() {
        run((world, third) -> {
            SimulatedPool pool = third.pool();
            String stream = new Tables(world, pool).describe(TABLE).text("/Table/LatestStreamArn");
            Response described = pool.client().persistently("DescribeStream", "{'StreamArn': '%s'}", stream);

            assertThat(described.body().at("/StreamDescription/Shards")).hasSize(3);
        });
    }

    @Test
    void shouldBeginNoBackupUntilTheTimeIsKnown() {
        run((world, third) -> {
            SimulatedPool pool = third.pool();
            assertThat(pool.client()
                            .once("CreateBackup", "{'TableName': '%s', 'BackupName': 'early'}", TABLE)
                            .isTransient())
                    .isTrue();

            third.start();
            new Recovery(world, pool).backUp(TABLE);
        });
    }

    private void run(BiConsumer<World, SimulatedMember> script) {
        Scripts.run(directory, new Setup(1, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            new Tables(world, pool)
                    .create(new NewTable(TABLE)
                            .with("'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'}"));
            pool.admin("POST", "/v1/groups/0/split", "").expecting();
            world.loop().pause(2_000);
            pool.members().forEach(SimulatedMember::crash);
            pool.members().getFirst().shiftClock(Duration.ofDays(2).toMillis());
            pool.members().subList(0, 2).forEach(SimulatedMember::start);
            world.loop().pause(8_000);
            script.accept(world, pool.members().getLast());
        });
    }
}
