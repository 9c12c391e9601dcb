package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what one member of a small and of a large pool has to do, under the same load for each cell. The table has
 * provisioned capacity, an index and point-in-time recovery.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@IntegrationTest
class ManyCellsTest {
    /** In smaller pools, a member polls all others for their free space. */
    private static final int SMALL_CELLS = 12;

    private static final int LARGE_CELLS = 100;
    private static final int SECONDS = 5;
    private static final int WRITES_PER_CELL = 5;

    @TempDir
    private Path directory;

    @Test
    @Slow
    void shouldNotGrowTheWorkOfAMemberWithThePool() {
        Map<String, Double> small = measure(SMALL_CELLS);
        Map<String, Double> large = measure(LARGE_CELLS);

        large.forEach((name, value) ->
                System.out.printf(Locale.ROOT, "%-45s %10.2f %10.2f%n", name, small.getOrDefault(name, 0.0), value));
        assertThat(large)
                .allSatisfy((name, value) ->
                        assertThat(value).as(name).isLessThan(1 + 1.5 * small.getOrDefault(name, 0.0)));
    }

    /** Returns each figure per member, and rates per second. */
    private Map<String, Double> measure(int cells) {
        Map<String, Double> figures = new TreeMap<>();
        Scripts.run(directory, new Setup(1, cells, cells, PoolVersion.NEWEST, Map.of()), world -> {
            SimulatedPool pool = world.pools().getFirst();
            createTable(world, pool);
            write(world, pool, cells);
            Replica catalogue = pool.groups().leader(Replica.CATALOGUE);
            long entries = catalogue.status().appliedIndex();
            double each = 1.0 / SECONDS / pool.members().size();
            pool.groups().observeRequests((receiver, request) -> {
                figures.merge("requests " + MessageKind.of(request), each, Double::sum);
                figures.merge("request kilobytes", each * request.length / 1_000, Double::sum);
                if (receiver.equals(catalogue.status().leader())) {
                    figures.merge("requests to the catalogue's leader", each, Double::sum);
                }
            });
            write(world, pool, cells);
            figures.put("entries of the catalogue", each * (catalogue.status().appliedIndex() - entries));
            figures.put(
                    "bytes of the catalogue",
                    (double) pool.groups().snapshotBytes(Replica.CATALOGUE)
                            / pool.members().size());
        });
        return figures;
    }

    private static void createTable(World world, SimulatedPool pool) {
        new Tables(world, pool)
                .create(new NewTable("orders").provisioned(10_000, 10_000).indexedBy("g"));
        new Recovery(world, pool).enable("orders");
    }

    private static void write(World world, SimulatedPool pool, int cells) {
        Random random = world.loop().random();
        for (int write = 0; write < SECONDS * WRITES_PER_CELL * cells; write++) {
            String item = "{'pk': {'S': '%d'}, 'g': {'S': '%d'}}".formatted(random.nextInt(), random.nextInt());
            world.loop()
                    .main()
                    .schedule(
                            () -> world.loop()
                                    .main()
                                    .spawn(
                                            "client",
                                            () -> pool.client()
                                                    .call("PutItem", "{'TableName': 'orders', 'Item': %s}", item)
                                                    .expecting()),
                            random.nextInt(SECONDS * 1_000));
        }
        world.loop().pause(SECONDS * 1_000);
    }
}
