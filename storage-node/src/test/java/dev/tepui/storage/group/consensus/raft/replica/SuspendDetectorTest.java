package dev.tepui.storage.group.consensus.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SuspendDetectorTest {
    private long nanos = Long.MAX_VALUE - 1_000;
    private long wallMillis = 1_750_000_000_000L;

    /** How long the thread is preempted between its reads of the two clocks. */
    private long[] waitsMillis = {};

    private int polls;

    private final SuspendDetector watch = new SuspendDetector(1_000, () -> nanos, this::wall);

    private long wall() {
        if (polls < waitsMillis.length) {
            pass(waitsMillis[polls++]);
        }
        return wallMillis;
    }

    private void pass(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        wallMillis += millis;
    }

    @Test
    void shouldTrustLeasesWhileTheClocksAgree() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(watch.trustsLeases()).isTrue();
            pass(i);
        }
    }

    @Test
    void shouldDistrustLeasesFromBeforeASuspend() {
        wallMillis += 30;
        assertThat(watch.trustsLeases()).isFalse();
        pass(999);
        assertThat(watch.trustsLeases()).isFalse();
        pass(1);
        assertThat(watch.trustsLeases()).isTrue();
    }

    /** Many short suspends invalidate a lease just as one long one does. */
    @Test
    void shouldAddUpShortSuspends() {
        for (int i = 0; i < 5; i++) {
            wallMillis += 2;
            assertThat(watch.trustsLeases()).isTrue();
        }
        wallMillis += 2;
        assertThat(watch.trustsLeases()).isFalse();
    }

    /** The hypervisor may also stop the wall clock, which is then corrected later. */
    @Test
    void shouldDistrustAClockThatIsSetBackOrForth() {
        wallMillis -= 5_000;
        assertThat(watch.trustsLeases()).isFalse();
        pass(1_000);
        assertThat(watch.trustsLeases()).isTrue();
        wallMillis += 5_000;
        assertThat(watch.trustsLeases()).isFalse();
    }

    @Test
    void shouldNotMistakeABusyCpuForASuspend() {
        waitsMillis = new long[] {50, 40, 0, 30};
        assertThat(watch.trustsLeases()).isTrue();
        pass(100);
        assertThat(watch.trustsLeases()).isTrue();
    }

    @Test
    void shouldDetectASuspendOnABusyCpu() {
        wallMillis += 10_000;
        waitsMillis = new long[] {50, 40, 30, 60, 50, 40};
        assertThat(watch.trustsLeases()).isFalse();
    }
}
