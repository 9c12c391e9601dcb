package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica whose applying waits for the disk, on the real engine. */
@Timeout(120)
class StuckReplicaTest {
    /** More than the slots of JRaft's apply queue, of which each commit takes one. */
    private static final int WRITES = 1_200;

    @TempDir
    Path directory;

    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private Pool pool;

    @BeforeEach
    void start() throws IOException {
        pool = new Pool(directory, 3, 1, Long.MAX_VALUE).startAll();
        pool.putMany(0, 0, 1);
    }

    @AfterEach
    void stop() {
        disk.complete(null);
        pool.close();
    }

    /** JRaft held the group's lock while it waited for a slot, and the callback for the new leader needed that lock. */
    @Test
    void shouldCatchUpAfterAChangeOfLeaderAndMoreCommitsThanItsQueueHolds() {
        Member leader = pool.leader(0);
        Member stuck = pool.follower(0);
        Member other = pool.members.stream()
                .filter(member -> member != leader && member != stuck)
                .findAny()
                .orElseThrow();
        stuck.machines.get(0).disk = disk;
        pool.putMany(0, 1, 3);
        await().atMost(Pool.PATIENCE).until(() -> {
            leader.replica(0).transferLeadership(other.address);
            return other.replica(0).isLeader();
        });

        for (int write = 0; write < WRITES; write++) {
            if (!(Pool.propose(other, 0, "k=" + write) instanceof Replica.Applied)) {
                pool.put(0, "k", Integer.toString(write));
            }
        }
        disk.complete(null);

        pool.awaitEqualContent(0);
    }

    @Test
    void shouldLeaveTheGroupToTheOthersUntilItAppliesAgain() {
        Member leader = pool.leader(0);
        RaftReplica stuck = (RaftReplica) leader.replica(0);
        DiskFailover failover = new DiskFailover(
                PeerIds.endpoint(leader.address),
                List.of(stuck),
                GroupServices.of(stuck.node()).connector());
        leader.machines.get(0).disk = disk;
        stuck.propose("k=waits".getBytes(StandardCharsets.UTF_8));

        pollUntil(failover, () -> stuck.progress().isStuck());

        assertThat(stuck.isWithdrawn()).isTrue();
        pool.put(0, "k", "passes");
        disk.complete(null);
        pollUntil(failover, () -> !stuck.isWithdrawn());
        pool.awaitEqualContent(0);
    }

    private static void pollUntil(DiskFailover failover, BooleanSupplier condition) {
        await().atMost(Pool.PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
            failover.update(DiskHealth.HEALTHY);
            return condition.getAsBoolean();
        });
    }
}
