package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Compactions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how the backlog of the store raises its share of the budget. */
class CompactionPacerTest {
    @ParameterizedTest
    @CsvSource({"false, 0, 1", "true, 0, 4", "false, 0.5, 8", "true, 0.5, 32", "false, 1, Infinity"})
    void shouldRemoveTheLimitBeforeWritesStall(boolean isFlushing, double urgency, double factor) {
        assertThat(CompactionPacer.factorOf(new Compactions.Backlog(isFlushing, urgency)))
                .isEqualTo(factor);
    }
}
