package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool.Member;
import dev.tepui.storage.group.consensus.raft.health.DiskFailover;
import dev.tepui.storage.group.consensus.raft.jraft.ApplyQueue;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.GroupServices;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replica whose applying waits for the disk, on the real engine. */
@Timeout(120)
@IntegrationTest
class StuckReplicaTest {
    /** Enough to fill the last quarter of JRaft's apply queue, even if some commits share a message. */
    private static final int FURTHER_WRITES = 600;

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
    void shouldCatchUpAfterChangesOfLeaderAndMoreCommitsThanItsQueueHolds() {
        Member leader = pool.leader(0);
        Member stuck = pool.follower(0);
        Member other = pool.members.stream()
                .filter(member -> member != leader && member != stuck)
                .findAny()
                .orElseThrow();
        CompletableFuture<Void> firstRead = new CompletableFuture<>();
        disk.thenRun(() -> firstRead.complete(null));
        stuck.machines.get(0).disk = firstRead;
        await().atMost(Pool.PATIENCE).until(() -> {
            pool.put(0, "k", "waits");
            return firstRead.getNumberOfDependents() > 0;
        });
        pool.putMany(0, 1, 3);
        await().atMost(Pool.PATIENCE).until(() -> {
            leader.replica(0).transferLeadership(other.address);
            return other.replica(0).isLeader();
        });

        // The replica takes the next entries and the callback from its queue together, and waits again.
        await().atMost(Pool.PATIENCE).until(() -> stuck.replica(0).leader().equals(Optional.of(other.address)));
        stuck.machines.get(0).disk = disk;
        firstRead.complete(null);
        ApplyQueue queue = new ApplyQueue(((RaftReplica) stuck.replica(0)).node());
        while (!queue.isCrowded()) {
            write(other);
        }
        IntStream.range(0, FURTHER_WRITES).forEach(write -> write(other));
        await().atMost(Pool.PATIENCE).until(() -> {
            other.replica(0).transferLeadership(leader.address);
            return stuck.replica(0).leader().equals(Optional.of(leader.address));
        });
        pool.put(0, "last", "write");
        disk.complete(null);

        pool.awaitEqualContent(0);
    }

    @Test
    void shouldLeaveTheGroupToTheOthersUntilItAppliesAgain() {
        Member leader = pool.leader(0);
        RaftReplica stuck = (RaftReplica) leader.replica(0);
        DiskFailover failover = failoverOf(leader);
        leader.machines.get(0).disk = disk;
        stuck.propose("k=waits".getBytes(StandardCharsets.UTF_8));

        pollUntil(failover, stuck::isWithdrawn);

        assertThat(stuck.progress().isStuck()).isTrue();
        pool.put(0, "k", "passes");
        disk.complete(null);
        pollUntil(failover, () -> !stuck.isWithdrawn());
        pool.awaitEqualContent(0);
    }

    /** Its state machine never learns that it leads, and the remaining member needs its vote. */
    @Test
    void shouldGiveUpALeadershipThatItReceivedFromAMemberThatThenStopped() {
        Member leader = pool.leader(0);
        Member stuck = pool.follower(0);
        RaftReplica replica = (RaftReplica) stuck.replica(0);
        stuck.machines.get(0).disk = disk;
        await().atMost(Pool.PATIENCE).until(() -> {
            pool.put(0, "k", "waits");
            return disk.getNumberOfDependents() > 0;
        });
        long written = lastIndex(pool.leader(0));
        await().atMost(Pool.PATIENCE).until(() -> {
            pool.running().forEach(member -> member.replica(0).transferLeadership(stuck.address));
            // The stuck replica votes only for a member that has the entry with which its term began.
            return replica.node().isLeader() && pool.running().stream().allMatch(member -> lastIndex(member) > written);
        });
        pool.kill(leader);

        pollUntil(failoverOf(stuck), replica::isWithdrawn);

        pool.put(0, "k", "passes");
        disk.complete(null);
        pool.awaitEqualContent(0);
    }

    private static long lastIndex(Member member) {
        return GroupServices.of(((RaftReplica) member.replica(0)).node()).log().getLastLogIndex();
    }

    private static DiskFailover failoverOf(Member member) {
        RaftReplica replica = (RaftReplica) member.replica(0);
        return new DiskFailover(
                PeerIds.endpoint(member.address),
                List.of(replica),
                GroupServices.of(replica.node()).connector());
    }

    private void write(Member leader) {
        if (!(Pool.propose(leader, 0, "k=v") instanceof Replica.Applied)) {
            pool.put(0, "k", "v");
        }
    }

    private static void pollUntil(DiskFailover failover, BooleanSupplier condition) {
        await().atMost(Pool.PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
            failover.update(DiskHealth.HEALTHY);
            return condition.getAsBoolean();
        });
    }
}
