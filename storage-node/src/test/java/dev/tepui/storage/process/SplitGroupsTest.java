package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Splits groups at random hashes while some or all members are killed or stopped at random times. {@code -Drounds} sets
 * the number of rounds; {@code -Dzones=1} tests single-replica groups.
 */
@Slow
@IntegrationTest
class SplitGroupsTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 20);
    private static final int ZONES = Integer.getInteger("zones", 3);

    @TempDir
    Path root;

    private final RandomGenerator random = Seed.random(SplitGroupsTest.class);

    @Test
    @Timeout(value = 100, unit = TimeUnit.MINUTES)
    void shouldKeepAllItemsWhicheverMembersCrash() throws Exception {
        try (PoolOfProcesses pool =
                new PoolOfProcesses(root, List.of("a", "b", "c").subList(0, ZONES)).with("TEPUI_GROUPS", "1")) {
            pool.form();
            pool.createTable();
            AscendingWriter writer = new AscendingWriter(pool.nodes).start();
            for (int round = 0; round < ROUNDS; round++) {
                writer.awaitMore(random.nextInt(300));
                int groups = pool.groups();
                long began = System.nanoTime();
                split(pool, random.nextInt(groups));
                int dying = random.nextInt(ZONES + 1);
                TimeUnit.MILLISECONDS.sleep(random.nextInt(600));
                for (int victim = 0; victim < dying; victim++) {
                    pool.nodes.get((round + victim) % ZONES).kill();
                }
                for (int victim = 0; victim < dying; victim++) {
                    pool.nodes.get((round + victim) % ZONES).start();
                }
                await().atMost(PATIENCE).ignoreExceptions().until(() -> pool.groups() > groups);
                System.out.printf(
                        "round %d: %d groups after %d ms, %d died%n",
                        round, groups + 1, (System.nanoTime() - began) / 1_000_000, dying);
                pool.nodes.forEach(pool::awaitReady);
                writer.awaitMore(50);
                writer.check(pool.nodes.get(random.nextInt(ZONES)), true);
            }
            writer.stop();
            for (NodeProcess node : pool.nodes) {
                writer.check(node, true);
            }
        }
    }

    private void split(PoolOfProcesses pool, int group) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            var response = pool.nodes.get(random.nextInt(ZONES)).admin("POST", "/v1/groups/" + group + "/split", "");
            assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        });
    }
}
