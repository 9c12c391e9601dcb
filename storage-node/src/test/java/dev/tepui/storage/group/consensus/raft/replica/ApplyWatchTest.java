package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica.Progress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplyWatchTest {
    private final ApplyWatch watch = new ApplyWatch();

    @Test
    void shouldNotBlameAnIdleReplica() {
        assertThat(poll(2 * ApplyWatch.HUNG_POLLS, false, false)).isEqualTo(Progress.NORMAL);
    }

    @Test
    void shouldNotBlameAReplicaThatIsSlowButApplies() {
        for (int poll = 0; poll < 2 * ApplyWatch.HUNG_POLLS; poll++) {
            assertThat(watch.poll(poll / ApplyWatch.STALLED_POLLS, true, true)).isEqualTo(Progress.NORMAL);
        }
    }

    @Test
    void shouldEscalateWhileWorkWaitsAndRecoverAtOnce() {
        assertThat(poll(ApplyWatch.STALLED_POLLS, true, false)).isEqualTo(Progress.NORMAL);
        assertThat(poll(1, true, false)).isEqualTo(Progress.STUCK);
        assertThat(poll(ApplyWatch.HUNG_POLLS, true, false)).isEqualTo(Progress.HUNG);
        assertThat(watch.poll(8, true, false)).isEqualTo(Progress.NORMAL);
    }

    @Test
    void shouldNeverRestartAReplicaThatWaitsForARaftSnapshot() {
        assertThat(poll(2 * ApplyWatch.HUNG_POLLS, false, true)).isEqualTo(Progress.BEHIND);
    }

    private Progress poll(int times, boolean isBusy, boolean isBehind) {
        IntStream.range(1, times).forEach(earlier -> watch.poll(7, isBusy, isBehind));
        return watch.poll(7, isBusy, isBehind);
    }
}
