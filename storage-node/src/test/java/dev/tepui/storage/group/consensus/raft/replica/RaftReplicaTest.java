package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.core.NodeImpl;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lease, and the work that must not block event loops or the Raft loop. */
@Timeout(120)
@IntegrationTest
class RaftReplicaTest {
    private Pool pool;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        pool = new Pool(directory, 3, 1, Long.MAX_VALUE).startAll();
        pool.put(0, "a", "1");
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    /** JRaft records a contact when it starts a replicator, for which it needs only a connection. */
    @Test
    void shouldHoldNoLeaseIfAVoterHasNeverResponded() {
        pool.running().forEach(pool::kill);
        Pool.Member silent = pool.members.getFirst();
        pool.start(silent, pool.addresses());
        silent.consensus.stop(0);
        List<Pool.Member> others = pool.members.subList(1, 3);
        others.forEach(member -> pool.start(member, pool.addresses()));

        RaftReplica leader = await().atMost(Pool.PATIENCE)
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () -> others.stream()
                                .map(member -> (RaftReplica) member.replica(0))
                                .filter(RaftReplica::isLeader)
                                .toList(),
                        leaders -> !leaders.isEmpty())
                .getFirst();

        assertThat(leader.isLeaderWithAllVoters()).isFalse();
        assertThat(leader.holdsLease()).isFalse();
    }

    @Test
    void shouldApplyOnlySmallBatchesInTheRaftLoop() {
        await().atMost(Pool.PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> {
            pool.put(0, "a", "1");
            return largestBytesInLoop() > 0;
        });

        pool.put(0, "large", "x".repeat(64 << 10));
        pool.awaitEqualContent(0);

        assertThat(largestBytesInLoop()).isEqualTo("a=1".length());
    }

    private int largestBytesInLoop() {
        return pool.members.stream()
                .mapToInt(member -> member.machines.get(0).largestBytesInLoop)
                .max()
                .orElseThrow();
    }

    /** JRaft holds this lock while it syncs a vote. */
    @ParameterizedTest(name = "leads={0}")
    @ValueSource(booleans = {true, false})
    void shouldNotBlockWhileJRaftHoldsItsLock(boolean leads) throws ReflectiveOperationException {
        RaftReplica replica = (RaftReplica) (leads ? pool.leader(0) : pool.follower(0)).replica(0);
        Field field = NodeImpl.class.getDeclaredField("writeLock");
        field.setAccessible(true);
        Lock lock = (Lock) field.get(replica.node());

        lock.lock();
        try {
            CompletableFuture<List<String>> peers = CompletableFuture.supplyAsync(() -> {
                replica.leader();
                replica.readBarrier();
                replica.isLeaderWithAllVoters();
                replica.learners();
                replica.voters();
                replica.campaign(Replica.Creation.SPLIT);
                replica.transferLeadership(null);
                return replica.status().peers();
            });

            assertThat(peers).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(pool.addresses());
        } finally {
            lock.unlock();
        }
    }
}
