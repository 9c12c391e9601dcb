package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@IntegrationTest
class RaftMetricsTest {
    @TempDir
    private Path directory;

    @Test
    void shouldMeasureEveryFsyncAndCommit() throws IOException {
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll()) {
            RaftConsensus consensus = pool.leader(0).consensus;
            long fsyncs = count(consensus.logSyncLatency());
            assertThat(count(consensus.commitLatency())).isZero();

            pool.putMany(0, 0, 5);

            assertThat(count(consensus.logSyncLatency())).isEqualTo(fsyncs + 5);
            assertThat(count(consensus.commitLatency())).isEqualTo(5);
            assertThat(consensus.logSyncLatency().sumSeconds()).isPositive();
            assertThat(consensus.commitLatency().sumSeconds()).isPositive();
            assertThat(consensus.leaderChanges()).isEqualTo(Map.of(0, 0L));
        }
    }

    @Test
    void shouldCountAFailoverOnEveryRemainingReplica() throws IOException {
        try (Pool pool = new Pool(directory, 3, 1, Long.MAX_VALUE).startAll()) {
            pool.put(0, "a", "1");
            pool.awaitEqualContent(0);
            Pool.Member follower = pool.follower(0);
            long commits = count(follower.consensus.commitLatency());
            assertThat(Pool.propose(follower, 0, "a=2")).isInstanceOf(Replica.Rejected.class);
            assertThat(count(follower.consensus.commitLatency())).isEqualTo(commits);

            pool.kill(pool.leader(0));

            await().atMost(Pool.PATIENCE)
                    .untilAsserted(() -> assertThat(pool.running())
                            .allMatch(member -> member.consensus.leaderChanges().get(0) > 0));
        }
    }

    private static long count(LatencyHistogram histogram) {
        return histogram.buckets().getLast().count();
    }
}
