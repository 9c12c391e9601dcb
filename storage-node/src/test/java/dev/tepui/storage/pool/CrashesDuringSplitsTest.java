package dev.tepui.storage.pool;

import static org.awaitility.Awaitility.await;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.CrashPoints.Step;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Splits groups while random members crash at random steps of bootstrapping the new group. Some stay down longer, and
 * one loses its disk. {@code -Drounds} sets the number of rounds. Bugs that this test has found have their own
 * regression tests.
 */
@Slow
@IntegrationTest
class CrashesDuringSplitsTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 10);
    private static final int SPLITS = 8;

    @TempDir
    Path root;

    private final RandomGenerator random = Seed.random(CrashesDuringSplitsTest.class);

    @Test
    @Timeout(value = 100, unit = TimeUnit.MINUTES)
    void shouldKeepAllItemsWhicheverMembersCrash() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            try (PoolInProcess pool = new PoolInProcess(root.resolve("round-" + round), 3, 1)) {
                pool.purgeMillis = random.nextBoolean() ? 100 : 1 << 30;
                pool.form();
                pool.change(new Command.RaiseVersion(PoolVersion.NEWEST));
                PoolWriter writer = new PoolWriter(pool);
                writer.start();
                try {
                    for (int child = 1; child <= SPLITS; child++) {
                        writer.awaitMore(random.nextInt(30));
                        split(pool, child);
                        writer.awaitMore(5);
                        writer.check();
                    }
                } finally {
                    writer.end();
                }
            }
        }
    }

    private void split(PoolInProcess pool, int child) throws Exception {
        List<PoolInProcess.Node> victims = new ArrayList<>(pool.nodes);
        victims.removeIf(node -> random.nextInt(3) == 0);
        StringBuilder scenario = new StringBuilder("group " + child);
        for (PoolInProcess.Node victim : victims) {
            Step step = Step.values()[random.nextInt(Step.values().length)];
            scenario.append(' ').append(victim.self.host()).append(' ').append(step);
            victim.crashes.dieAt(step, child);
        }
        pool.split(random.nextInt(child));
        if (random.nextBoolean()) {
            await().atMost(PoolInProcess.PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> victims.stream().allMatch(node -> node.crashes.isDead()));
        }
        victims.forEach(PoolInProcess.Node::kill);
        if (victims.size() == 1 && random.nextBoolean()) {
            scenario.append(" loses its disk");
            victims.getFirst().loseDisk();
        }
        System.out.println(scenario);
        if (victims.size() == 1 && random.nextBoolean()) {
            pool.awaitGroups(child + 1);
        }
        victims.forEach(PoolInProcess.Node::start);
        pool.awaitGroups(child + 1);
    }
}
