package dev.tepui.storage.group.consensus.raft;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlignedSchedulerTest {
    @Test
    void shouldMoveHeartbeatsOfAnyPhaseToTheNextTick() {
        for (long now = -400; now < 400; now++) {
            long delay = aligned(now, 197);

            assertThat(Math.floorMod(now + delay, 200)).isZero();
            assertThat(delay).isBetween(1L, 200L);
        }
    }

    @Test
    void shouldSendOneHeartbeatPerTick() {
        assertThat(aligned(1_003, 196)).isEqualTo(197);
    }

    @Test
    void shouldNotPostponeAHeartbeatThatIsDueLongBeforeTheTick() {
        assertThat(aligned(1_003, 150)).isEqualTo(150);
    }

    @Test
    void shouldKeepOtherDelays() {
        assertThat(aligned(1_190, 60)).isEqualTo(60);
        assertThat(aligned(1_190, 1_000)).isEqualTo(1_000);
    }

    private static long aligned(long nowMillis, long delayMillis) {
        return NANOSECONDS.toMillis(
                AlignedScheduler.alignedDelayNanos(MILLISECONDS.toNanos(nowMillis), MILLISECONDS.toNanos(delayMillis)));
    }
}
