package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.raft.CombinedHeartbeat.Part;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.LeaderLease;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.replica.SuspendDetector;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.IdleFollowers;
import dev.tepui.storage.group.consensus.raft.transport.VoteGuard;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group whose heartbeats are combined with those of other groups behaves like any other. */
@Timeout(180)
@IntegrationTest
class IdleGroupsTest {
    @TempDir
    Path directory;

    private Pool pool;
    private Pool.Member leader;

    @BeforeEach
    void start() throws IOException {
        pool = new Pool(directory, 3, 2, Long.MAX_VALUE).startAll();
        pool.put(0, "a", "1");
        awaitIdleLeader();
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    @Test
    void shouldKeepTheLeaseAndTheFollowersCurrentWithoutItsOwnHeartbeats() {
        Duration twoElectionTimeouts = Duration.ofSeconds(1);
        long later = System.nanoTime() + twoElectionTimeouts.toNanos();

        soon().during(twoElectionTimeouts)
                .until(() -> isIdle(pool.leader(0)) && replica(pool.leader(0)).holdsLease());

        soon().until(() -> replica(pool.follower(0)).machine().leaderCommit().atNanos() - later > 0);
    }

    /** A member that is short of CPU stretches JRaft's timeout, while its voters still promise only the usual one. */
    @Test
    void shouldLimitTheLeaseWhateverTimeoutJRaftHas() {
        soon().until(() -> {
            NodeImpl node = replica(pool.leader(0)).node();
            LeaderLease shorter = new LeaderLease(node, new SuspendDetector(10, System::nanoTime, () -> 0), 10);
            return shorter.alivePeers().size() == 1
                    && node.isLeader()
                    && node.listAlivePeers().size() == 3;
        });
    }

    @Test
    void shouldNotKeepTheBuffersOfSentEntries() {
        assertThat(ByteBufferCollector.allocateByRecyclers().recycle()).isFalse();
    }

    @Test
    void shouldApplyTheNextWriteEverywhereAndBecomeIdleAgain() {
        pool.put(0, "a", "2");

        pool.awaitEqualContent(0);
        awaitIdleLeader();
    }

    /** A barrier may fail on a slow machine, and is then repeated. One that never completes fails the test. */
    @Test
    void shouldReadThroughAQuorumWithoutALease() {
        soon().until(() -> {
            awaitIdleLeader();
            leader.sleptMillis.addAndGet(10_000);
            boolean hadLease = replica(leader).holdsLease();
            return replica(leader)
                    .readBarrier()
                    .handle((ignored, failure) -> failure == null && !hadLease)
                    .toCompletableFuture()
                    .get();
        });
    }

    @Test
    void shouldElectAnotherLeaderWhenOnlyTheLeadingReplicaStops() {
        leader.consensus.stop(0);

        soon().until(() -> pool.members.stream()
                .anyMatch(member -> member != leader && member.replica(0).isLeader()));
    }

    @Test
    void shouldStepDownWhenOnlyTheFollowingReplicasStop() {
        pool.members.stream().filter(member -> member != leader).forEach(member -> member.consensus.stop(0));

        soon().until(() -> !replica(leader).holdsLease() && !replica(leader).isLeader());
    }

    @Test
    void shouldInformARestartedReplicaOfItsLeader() {
        Pool.Member follower = pool.follower(0);
        follower.consensus.stop(0);

        follower.consensus.start(new GroupSpec(0, pool.addresses(), List.of(), follower.machines.get(0)));

        soon().until(() -> follower.replica(0).leader().isPresent());
        awaitIdleLeader();
    }

    @Test
    void shouldAcknowledgeOnlyTheFollowedTermOfAnExistingReplica() {
        soon().untilAsserted(() -> {
            long term = pool.leader(0).replica(0).leaderTerm();
            Envelope request = CombinedHeartbeat.request(List.of(
                    new Part(0, 0, term, 2),
                    new Part(0, 0, term - 1, 2),
                    new Part(0, 0, term + 1, 2),
                    new Part(0, 7, term, 2),
                    new Part(9, 0, term, 2)));

            assertThat(respond(pool.follower(0), request.payload()).payload()).containsExactly(1, 0, 0, 0, 0);
            assertThat(respond(pool.leader(0), request.payload()).payload()).containsOnly(0);
        });
        assertThat(respond(leader, new byte[5]).kind()).isEqualTo(Envelope.REJECTED);
        assertThat(CombinedHeartbeat.request(List.of(new Part(1, 2, 3, 4))).encode())
                .isEqualTo(HexFormat.of().parseHex("09000000010000000200000000000000030000000000000004"));
    }

    private static Envelope respond(Pool.Member member, byte[] request) {
        return CombinedHeartbeat.respond(
                request, PeerIds.endpoint(member.address), new VoteGuard(500, System::nanoTime));
    }

    private void awaitIdleLeader() {
        leader = soon().until(() -> pool.leader(0), this::isIdle);
    }

    private boolean isIdle(Pool.Member candidate) {
        IdleFollowers followers = replica(candidate).followers();
        return pool.members.stream()
                .filter(member -> member != candidate)
                .allMatch(
                        member -> followers.at(PeerIds.endpoint(member.address)).holdsHeartbeat());
    }

    private static RaftReplica replica(Pool.Member member) {
        return (RaftReplica) member.replica(0);
    }

    private static ConditionFactory soon() {
        return await().atMost(Pool.PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }
}
