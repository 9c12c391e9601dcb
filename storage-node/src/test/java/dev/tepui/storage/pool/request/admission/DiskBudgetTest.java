package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates compactions and a job that could each use twice a volume's bandwidth. */
class DiskBudgetTest {
    private static final double INTERVAL_SECONDS = 0.2;
    private static final int INTERVALS_PER_HOUR = 18_000;

    private final DiskBudget budget = new DiskBudget();

    @ParameterizedTest
    @ValueSource(doubles = {60e6, 125e6, 1e9})
    void shouldUseMostOfAVolumeAndRarelyCongestIt(double bandwidth) {
        int congested = 0;
        double used = 0;

        for (int interval = 0; interval < INTERVALS_PER_HOUR; interval++) {
            double jobs = Math.min(budget.forJobs(), 2 * bandwidth);
            double compactions = Math.min(budget.forCompactions(), 2 * bandwidth);
            double served = Math.min(1, bandwidth / (jobs + compactions));
            congested += served < 1 ? 1 : 0;
            used += served * (jobs + compactions) / bandwidth;
            budget.recordJob((long) (served * jobs * INTERVAL_SECONDS));
            budget.advance(INTERVAL_SECONDS, (long) (served * compactions * INTERVAL_SECONDS), served < 1);
        }

        assertThat(congested).isLessThan(INTERVALS_PER_HOUR / 100);
        assertThat(used / INTERVALS_PER_HOUR).isGreaterThan(0.65);
    }

    @Test
    void shouldKeepTheFloorWhileClientsCongestTheVolumeAndRecoverAfterwards() {
        budget.advance(INTERVAL_SECONDS, 0, true);
        assertThat(budget.bytesPerSecond()).isEqualTo(DiskBudget.FLOOR_BYTES_PER_SECOND);

        budget.advance(2 * DiskBudget.CAUTIOUS_SECONDS, 0, false);

        assertThat(budget.bytesPerSecond()).isInfinite();
    }
}
