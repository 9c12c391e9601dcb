package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A connection that breaks under load must not stall its own group for long, or any other group. */
@Timeout(120)
@IntegrationTest
class BrokenConnectionsTest {
    private static final int GROUPS = 3;
    private static final int ROUNDS = RandomCases.of(12);
    private static final int PROPOSALS = 200;

    /** One election plus a margin. JRaft's own handling of a closed connection took up to 15 s. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(12);

    @TempDir
    Path directory;

    @Test
    void shouldCompleteAllProposalsSoonWhenConnectionsBreak() throws Exception {
        try (Pool pool = new Pool(directory, 3, GROUPS, 1L << 40)) {
            pool.startAll();
            // Warm up, so that the process's first elections and writes are not measured.
            for (int group = 0; group < GROUPS; group++) {
                pool.putMany(group, 0, 20);
            }
            for (int round = 0; round < ROUNDS; round++) {
                List<CompletableFuture<Replica.Outcome>> proposals = new ArrayList<>();
                for (int i = 0; i < PROPOSALS; i++) {
                    for (int group = 0; group < GROUPS; group++) {
                        byte[] command = ("k" + i + "=" + round).getBytes(StandardCharsets.UTF_8);
                        proposals.add(pool.leader(group)
                                .replica(group)
                                .propose(command)
                                .toCompletableFuture());
                    }
                    if (i == PROPOSALS / 2) {
                        breakConnections(pool, round % GROUPS);
                    }
                }
                long begin = System.nanoTime();
                CompletableFuture.allOf(proposals.toArray(CompletableFuture[]::new))
                        .get(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                for (int group = 0; group < GROUPS; group++) {
                    pool.put(group, "after", Integer.toString(round));
                }
                assertThat(Duration.ofNanos(System.nanoTime() - begin))
                        .as("round %d", round)
                        .isLessThan(RESPONSE_TIMEOUT);
            }
        }
    }

    /** Breaks the leader's connections to all other members, like a router that drops its connection state. */
    private static void breakConnections(Pool pool, int group) {
        Pool.Member leader = pool.leader(group);
        RaftReplica replica = (RaftReplica) leader.replica(group);
        AbstractClientService service = (AbstractClientService) replica.node().getRpcService();
        pool.running().stream()
                .filter(member -> member != leader)
                .forEach(member -> service.getRpcClient().closeConnection(PeerIds.endpoint(member.address)));
    }
}
