package dev.tepui.storage.group.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SyncDelaysTest {
    private final SyncDelays delays = new SyncDelays();

    private boolean isCongested(double... millis) {
        DoubleStream.of(millis).forEach(each -> delays.record((long) (each * 1e6)));
        return delays.poll() == SyncDelays.Verdict.CONGESTED;
    }

    @Test
    void shouldReportOnlyThatMostSyncsWait() {
        assertThat(isCongested(1, 1, 1, 1, 1)).isFalse();
        assertThat(isCongested(1, 90, 1, 90, 1)).isFalse();
        assertThat(isCongested(4, 4, 1, 4)).as("too few").isFalse();
        assertThat(isCongested(4)).isTrue();
    }

    @Test
    void shouldRecoverFromAStartDuringCongestion() {
        isCongested(9, 9, 9, 9, 9);
        IntStream.range(0, 20).forEach(poll -> isCongested(1, 1, 1, 1, 1));

        assertThat(isCongested(4, 4, 4, 4, 4)).isTrue();
    }

    @Test
    void shouldAcceptAVolumeThatStaysSlower() {
        isCongested(1, 1, 1, 1, 1);

        long congestedPolls = IntStream.range(0, 5_000)
                .filter(poll -> isCongested(4, 4, 4, 4, 4))
                .count();

        assertThat(congestedPolls).as("two to five minutes").isBetween(600L, 1_500L);
    }
}
