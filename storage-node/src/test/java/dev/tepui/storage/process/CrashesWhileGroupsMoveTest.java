package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves groups back and forth between two cells while some or all members are killed or stopped at random times. In a
 * single-zone pool a moving group has one voter, then two, then one, so every step that a crash can interrupt between
 * two writes matters. {@code -Drounds} sets the number of rounds; {@code -Dzones=3} tests groups of three. Bugs that
 * this test has found have their own regression tests.
 */
@Slow
@IntegrationTest
class CrashesWhileGroupsMoveTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 100);
    private static final int ZONES = Integer.getInteger("zones", 1);
    private static final int GROUPS = 12;

    /** All groups of a small pool have moved after this many writes. */
    private static final int WRITES_MAX = 1_500 * ZONES;

    @TempDir
    Path root;

    private final RandomGenerator random = Seed.random(CrashesWhileGroupsMoveTest.class);

    @Test
    @Timeout(value = 100, unit = TimeUnit.MINUTES)
    void shouldMoveAllItemsWhicheverMembersCrash() throws Exception {
        try (PoolOfProcesses pool =
                new PoolOfProcesses(root, List.of("a", "b", "c").subList(0, ZONES)).with("TEPUI_GROUPS", "" + GROUPS)) {
            pool.form();
            pool.createTable();
            pool.startCell();
            pool.use(1);
            pool.nodes.forEach(pool::awaitReady);
            AscendingWriter writer = new AscendingWriter(pool.nodes).start();

            for (int round = 0; round < ROUNDS; round++) {
                int cells = 2 - round % 2;
                pool.use(cells);
                writer.awaitMore(random.nextInt(WRITES_MAX));
                List<NodeProcess> victims = victims(pool.nodes);
                System.out.printf("round %d: to %d cells, %d die%n", round, cells, victims.size());
                for (NodeProcess victim : victims) {
                    if (random.nextInt(4) == 0) {
                        victim.terminate();
                    } else {
                        victim.kill();
                    }
                }
                victims.forEach(NodeProcess::start);

                pool.nodes.forEach(pool::awaitReady);
                awaitAtRest(pool, cells);
                writer.awaitMore(50);
                writer.check(pool.nodes.get(random.nextInt(pool.nodes.size())), true);
            }
            writer.stop();
            for (NodeProcess node : pool.nodes) {
                writer.check(node, true);
            }
        }
    }

    private List<NodeProcess> victims(List<NodeProcess> nodes) {
        List<NodeProcess> victims = new ArrayList<>(nodes);
        victims.removeIf(node -> random.nextInt(3) == 0);
        return victims.isEmpty() ? List.of(nodes.getLast()) : victims;
    }

    /** Waits until every group is on its target cell and nowhere else. */
    private static void awaitAtRest(PoolOfProcesses pool, int cells) {
        int moved = cells == 1 ? 0 : GROUPS / 2;
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(pool.settledCells()).hasSize(GROUPS);
            assertThat(pool.settledCells().stream().filter(cell -> cell == 1)).hasSize(moved);
            // Every member has a catalogue replica.
            assertThat(PoolOfProcesses.replicas(pool.nodes.getFirst())).isEqualTo(GROUPS - moved + 1);
            assertThat(PoolOfProcesses.replicas(pool.nodes.getLast())).isEqualTo(moved + 1);
        });
    }
}
