package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
    private final ExponentialBackoff backoff = new ExponentialBackoff(50, 300);

    @Test
    void shouldDoubleUpToTheMaximumWithoutOverflow() {
        assertThat(IntStream.of(0, 1, 2, 3, 64, Integer.MAX_VALUE).mapToLong(backoff::millis))
                .containsExactly(50L, 100L, 200L, 300L, 300L, 300L);
    }

    @Test
    void shouldKeepJitterWithinItsRange() {
        Random random = new Random(1);

        assertThat(backoff.withEqualJitter(1, 0)).isEqualTo(50);
        assertThat(backoff.withEqualJitter(1, 1)).isEqualTo(100);
        assertThat(IntStream.range(0, 1_000).mapToLong(run -> backoff.withFullJitter(0, random)))
                .contains(1L, 50L)
                .allMatch(millis -> millis >= 1 && millis <= 50);
    }
}
