package dev.tepui.storage.group.consensus.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@IntegrationTest
class LogWriterTest {
    private static final int GROUPS = 8;

    @TempDir
    Path directory;

    /** A round ends early if its thread is preempted for long, so the test waits for one that does not. */
    @Test
    void shouldSyncOnceForAllGroupsOfARound() throws Exception {
        try (Pool pool = new Pool(directory, 1, GROUPS, 1L << 40)) {
            pool.startAll();
            IntStream.range(0, GROUPS).forEach(pool::leader);

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(syncsOfARound(pool.leader(0))).isOne());
        }
    }

    private static long syncsOfARound(Pool.Member member) {
        long before = member.consensus.logSyncs();
        byte[] command = "k=1".getBytes(StandardCharsets.UTF_8);
        Stream<CompletableFuture<Replica.Outcome>> proposals = IntStream.range(0, GROUPS)
                .mapToObj(group -> member.replica(group).propose(command).toCompletableFuture());
        assertThat(CompletableFuture.supplyAsync(proposals::toList, RaftThreads.STEPS)
                        .join())
                .map(CompletableFuture::join)
                .hasOnlyElementsOfType(Replica.Applied.class);
        return member.consensus.logSyncs() - before;
    }
}
