package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.raft.Pool.Member;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@IntegrationTest
class SkippedEntryTest {
    @Test
    void shouldNotApplyASkippedEntryInAReplay(@TempDir Path directory) throws IOException {
        try (Pool pool = new Pool(directory, 1, 1, Long.MAX_VALUE).startAll()) {
            Member only = pool.leader(0);
            only.machines.get(0).skippedCommand = "skipped=1";
            pool.put(0, "skipped", "1");
            pool.put(0, "acknowledged", "2");

            pool.kill(only);
            pool.start(only, pool.addresses());

            assertThat(pool.leader(0).machines.get(0).content()).isEqualTo(Map.of("acknowledged", "2"));
        }
    }
}
