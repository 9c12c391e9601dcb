package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.raft.Pool.Member;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@IntegrationTest
class RestartTest {
    @Test
    void shouldReplayOnlyWhatTheStoreLacks(@TempDir Path directory) throws IOException {
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll()) {
            Member only = pool.leader(0);
            pool.putMany(0, 0, 50);
            only.store.flush();
            pool.putMany(0, 50, 53);

            pool.kill(only);
            pool.start(only, pool.addresses());

            RegisterMachine restarted = pool.leader(0).machines.get(0);
            assertThat(restarted.content()).hasSize(53);
            assertThat(restarted.offeredEntries).isEqualTo(3);
            assertThat(((RaftReplica) only.replica(0)).machine().appliedSinceSave())
                    .as("the entries that count towards the next purge")
                    .isEqualTo(53);
        }
    }
}
