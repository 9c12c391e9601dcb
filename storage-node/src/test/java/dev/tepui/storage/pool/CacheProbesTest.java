package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class CacheProbesTest {
    private static final int READS = 320;

    private final CacheProbes probes = new CacheProbes();

    /** Returns the number of reads that tried the cache. */
    private int read(int table, IntPredicate isHit) {
        int probed = 0;
        for (int i = 0; i < READS; i++) {
            if (probes.tryProbe(table)) {
                probes.record(table, isHit.test(i));
                probed++;
            }
        }
        return probed;
    }

    @Test
    void shouldAlwaysProbeATableThatMostlyHits() {
        assertThat(read(1, i -> i % 3 != 0)).isEqualTo(READS);
    }

    @Test
    void shouldOnlySampleATableThatMissesUntilItHitsAgain() {
        read(1, i -> false);
        assertThat(read(1, i -> false)).isEqualTo(READS / CacheProbes.SAMPLE_INTERVAL);
        assertThat(read(2, i -> true)).as("another table").isEqualTo(READS);

        read(1, i -> true);

        assertThat(read(1, i -> true)).isEqualTo(READS);
    }
}
