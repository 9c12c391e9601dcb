package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.DiskFault;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Raft snapshot that makes no progress must not pin the leader's log. */
@Slow
@SystemTest
@Timeout(900)
class StalledSnapshotTest {
    private static final int FOLLOWER = 2;
    private static final Duration PURGES_WITHIN = Duration.ofSeconds(60);

    /** The log takes up to 2.5 times what is written between two purges, and the test writes four times that. */
    private static final long LOG_MAX_BYTES = 190L << 20;

    @TempDir
    Path directory;

    @Test
    void shouldPurgeTheLogWhileTheDiskOfAReceivingFollowerHangs() throws IOException {
        try (SupervisedPool pool = new SupervisedPool(
                        directory, PoolSetup.ofSize(3).withGroups(1).withFaultyDisks());
                Application application = new Application(pool.addresses());
                Ballast ballast = new Ballast(pool)) {
            FaultyDisk disk = pool.disk(FOLLOWER);
            FaultyDisk.Injection download = disk.inject(DiskFault.HUNG_WRITES, "raft/snapshot/0/*.sst");
            pool.whileStopped(List.of(FOLLOWER), true, () -> ballast.purgeLogs(List.of(0, 1)));
            patiently("the follower receives a Raft snapshot").until(download::wasMet);
            disk.inject(DiskFault.HUNG_DISK, "*");
            int leader = pool.leaderOf(0);

            // The leader may offer the follower another Raft snapshot, which must not pin the log either.
            for (int round = 0; round < 4; round++) {
                long before = pool.purges(leader);
                ballast.growLog();
                patiently("the leader has purged its log")
                        .atMost(PURGES_WITHIN)
                        .until(() -> pool.purges(leader) > before);
            }

            patiently("the leader has freed the space")
                    .atMost(PURGES_WITHIN)
                    .untilAsserted(() ->
                            assertThat(pool.bytesBelow(leader, "raft/log")).isLessThan(LOG_MAX_BYTES));

            disk.heal();

            RecoveryChecks.assertRecovered(pool, application);
        }
    }
}
