package dev.tepui.storage.simulation.replicas;

import static dev.tepui.storage.model.command.Reply.Rejected.Kind.ITEM_COLLECTION_SIZE_LIMIT;
import static dev.tepui.storage.model.command.Reply.Rejected.Kind.VALIDATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests state machine determinism. Several replicas apply one log in batches of different sizes, flush at random, crash
 * and lose unflushed data, crash during writes, flushes and imports, and install each other's snapshots. Any two
 * replicas at the same index must have equal states.
 */
@Independent
@Timeout(120)
@IntegrationTest
class ReplicasTest {
    private static final List<Shard> SHARDS = List.of(new Shard(0, 0, 0x7FFF), new Shard(1, 0x8000, 0xFFFF));
    private static final int RUNS = Integer.getInteger("simulation.runs", RandomCases.of(5));
    private static final int SPLITTING_RUNS = (RUNS + 1) / 2;
    private static final int ENTRIES = 400;
    private static final int STEPS = 600;

    @TempDir
    private Path directory;

    @Test
    void shouldBeEqualAtEqualIndex() {
        long seed = Seed.of(ReplicasTest.class);
        List<Reply> replies = new ArrayList<>();
        int changes = 0;
        for (int run = 0; run < RUNS; run++) {
            RandomGenerator random = new SplittableRandom(seed + run);
            List<GroupLog> logs = SHARDS.stream()
                    .map(shard -> new GroupLog(shard, random, ENTRIES))
                    .toList();
            Cluster cluster = new Cluster(logs, random, directory.resolve("run" + run), Disk::inMemory);
            for (int step = 0; step < STEPS; step++) {
                cluster.step();
            }
            cluster.finish();
            assertThat(cluster.comparisons())
                    .as("equal states that were compared")
                    .isGreaterThan(50);
            assertThat(cluster.imports()).isPositive();
            assertThat(cluster.deaths()).isPositive();
            changes += cluster.changesSeen();
            logs.forEach(log -> replies.addAll(log.model().replies()));
        }
        assertThat(replies.stream().filter(Reply.Written.class::isInstance)).hasSizeGreaterThan(RUNS * 100);
        assertThat(replies.stream().filter(reply -> reply instanceof Reply.Swept swept && swept.items() > 0))
                .hasSizeGreaterThan(RUNS);
        for (Reply.Prepared.Stage stage : Reply.Prepared.Stage.values()) {
            assertThat(replies.stream()
                            .filter(reply -> reply instanceof Reply.Prepared prepared && prepared.stage() == stage))
                    .as("parts of transactions that are %s", stage)
                    .hasSizeGreaterThan(RUNS);
        }
        assertThat(replies.stream().filter(Reply.TransactionConflict.class::isInstance))
                .hasSizeGreaterThan(RUNS);
        for (Class<?> kind : List.of(Reply.Decided.class, Reply.Repeated.class, Reply.TokenRejected.class)) {
            assertThat(replies).hasAtLeastOneElementOfType(kind);
        }
        assertThat(changes).as("changes that were compared").isGreaterThan(RUNS * 20);
        assertThat(replies.stream().filter(Reply.ConditionFailed.class::isInstance))
                .hasSizeGreaterThan(RUNS * 20);
        for (Reply.Rejected.Kind kind : List.of(VALIDATION, ITEM_COLLECTION_SIZE_LIMIT)) {
            assertThat(replies).anyMatch(reply -> reply instanceof Reply.Rejected rejected && rejected.kind() == kind);
        }
    }

    @Test
    void shouldBeEqualOnRocksDb() {
        RandomGenerator random = new SplittableRandom(Seed.of(ReplicasTest.class));
        Cluster cluster = new Cluster(splitAtRandom(random), random, directory, Disk::rocksDb);
        for (int step = 0; step < 120; step++) {
            cluster.step();
        }
        cluster.finish();
        assertThat(cluster.comparisons()).isPositive();
    }

    @Test
    void shouldBeEqualWhenGroupsSplit() {
        long seed = Seed.of(ReplicasTest.class);
        int bootstraps = 0;
        int rejections = 0;
        for (int run = 0; run < SPLITTING_RUNS; run++) {
            RandomGenerator random = new SplittableRandom(seed + run);
            List<GroupLog> logs = splitAtRandom(random);
            Cluster cluster = new Cluster(logs, random, directory.resolve("run" + run), Disk::inMemory);
            for (int step = 0; step < STEPS; step++) {
                cluster.step();
            }
            cluster.finish();
            assertThat(cluster.comparisons()).isGreaterThan(50);
            assertThat(logs).hasSizeGreaterThan(2);
            assertThat(logs.get(0).model().items()).isNotEmpty();
            bootstraps += cluster.bootstraps();
            rejections += cluster.rejections();
        }
        assertThat(bootstraps).isGreaterThan(SPLITTING_RUNS);
        assertThat(rejections)
                .as("copies that would have met another group's items")
                .isPositive();
    }

    /** Starts with two groups and grows to at most five. Any group may split, including one created by a split. */
    private static List<GroupLog> splitAtRandom(RandomGenerator random) {
        List<GroupLog> logs = new ArrayList<>();
        SHARDS.forEach(shard -> logs.add(new GroupLog(shard, random, 100)));
        for (int tries = 0; tries < 40 && logs.size() < 5; tries++) {
            GroupLog log = logs.get(random.nextInt(logs.size()));
            Shard shard = log.shard();
            int firstHash = random.nextInt(shard.firstHash() + 1, shard.lastHash() + 1);
            GroupLog child = log.split(logs.size(), firstHash);
            if (child != null) {
                child.extend(random.nextInt(100));
                logs.add(child);
            }
            log.extend(random.nextInt(50));
        }
        return logs;
    }
}
