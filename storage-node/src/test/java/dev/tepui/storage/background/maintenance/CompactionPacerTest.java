package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import dev.tepui.storage.group.store.Compactions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how the backlog of the store raises its share of the budget. */
class CompactionPacerTest {
    @ParameterizedTest
    @CsvSource({
        "false, 0, 0, 1, 10",
        "false, 0, 1, 1, 10",
        "true, 0, 1, 2, 10",
        "true, 0.5, 0, 16, 30",
        "true, 1, 0, Infinity, Infinity",
        "false, 0, 2, 16, 30",
        "false, 0, 3, Infinity, 90"
    })
    void shouldRaiseTheLimitsBeforeWritesStall(
            boolean isFlushing, double flushUrgency, double cycles, double cpuFactor, double megabytesPerSecond) {
        Compactions.Backlog backlog = new Compactions.Backlog(isFlushing, flushUrgency, cycles);

        assertThat(CompactionPacer.cpuFactor(backlog)).isCloseTo(cpuFactor, offset(0.01));
        assertThat(CompactionPacer.diskFloor(backlog) / 1e6).isCloseTo(megabytesPerSecond, offset(0.01));
    }
}
