package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepPaceTest {

    private final SweepPace pace = new SweepPace();

    @Test
    void shouldDeleteMoreThanClientsWriteWithoutTheBudget() {
        pace.resume(0);
        for (long writes = 1_600; writes < 100_000; writes += 1_600) {
            int batch = pace.nextBatch(writes);

            assertThat(batch).isGreaterThan(1_600);
            assertThat(pace.tryPay(batch)).isTrue();
        }
    }

    @Test
    void shouldSpendTheWritesOfAPauseInSmallBatches() {
        pace.resume(0);
        pace.resume(5 * SweepPace.SMALL_ITEMS);

        assertThat(pace.nextBatch(5 * SweepPace.SMALL_ITEMS)).isEqualTo(SweepPace.SMALL_ITEMS);
        assertThat(IntStream.range(0, 20).filter(batch -> pace.tryPay(SweepPace.SMALL_ITEMS)))
                .hasSize(10);
    }

    @Test
    void shouldEarnNothingFromWritesBeforeItsStartOrFromACountThatRestarts() {
        pace.resume(1_000_000);
        pace.resume(0);

        assertThat(pace.tryPay(1)).isFalse();
    }
}
