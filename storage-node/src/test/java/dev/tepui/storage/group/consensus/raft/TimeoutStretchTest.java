package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds the lateness of a timer that runs five times a second. */
class TimeoutStretchTest {
    private final TimeoutStretch stretch = new TimeoutStretch();

    private int after(int runs, long lateMillis) {
        for (int i = 0; i < runs; i++) {
            stretch.record(lateMillis);
        }
        return stretch.factor();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "20, 1", "40, 2", "100, 4", "300, 8", "60000, 8"})
    void shouldFollowALastingDelay(long lateMillis, int factor) {
        assertThat(after(100, lateMillis)).isEqualTo(factor);
    }

    @Test
    void shouldIgnoreAUsualCollectionPause() {
        assertThat(after(1, 80)).isEqualTo(1);
    }

    @Test
    void shouldReactToALongPauseAtOnceAndForgetItWithinFiveSeconds() {
        assertThat(after(1, 60_000)).isEqualTo(4);
        assertThat(after(25, 0)).isEqualTo(1);
    }
}
