package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A new leader commits nothing until a quorum has its whole log, however long that is. */
@Timeout(120)
@IntegrationTest
class FollowerBacklogTest {
    @Test
    void shouldCommitWithAFollowerThatLacksMoreEntriesThanFitInItsMemory(@TempDir Path directory) throws IOException {
        try (Pool pool = new Pool(directory, 3, 1, Long.MAX_VALUE).startAll()) {
            Pool.Member behind = pool.follower(0);
            pool.kill(behind);
            String large = "x".repeat(400_000);
            for (int i = 0; i < 120; i++) {
                pool.put(0, "k" + i % 7, i + large);
            }
            Pool.Member restarted = pool.leader(0);
            pool.running().forEach(pool::kill);

            pool.start(restarted, pool.addresses());
            pool.start(behind, pool.addresses());

            pool.put(0, "after", "1");
            pool.awaitEqualContent(0);
            assertThat(behind.machines.get(0).read("k0")).startsWith("119x");
        }
    }
}
