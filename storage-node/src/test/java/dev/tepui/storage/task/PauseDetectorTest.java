package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long MILLIS = 1_000_000;

    @Test
    void shouldReportAPauseOnceAndOnlyWithinThePeriod() {
        PauseDetector detector = new PauseDetector(0);
        detector.tick(30 * MILLIS);

        assertThat(detector.pausedNanos(40 * MILLIS, 40 * MILLIS)).isZero();
        assertThat(detector.pausedNanos(355 * MILLIS, MILLIS)).isEqualTo(300 * MILLIS);
        detector.tick(355 * MILLIS);
        assertThat(detector.pausedNanos(365 * MILLIS, 11 * MILLIS)).isEqualTo(300 * MILLIS);
        assertThat(detector.pausedNanos(365 * MILLIS, 9 * MILLIS)).isZero();
    }
}
