package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.migration.source.SourceException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StreamApplierTest {
    @Test
    void shouldReportARecordThatTheTargetRejectsAsAGap() {
        SimulatedTables tables = new SimulatedTables(new SplittableRandom(1), false);
        tables.onPut = item -> {
            throw new MigrationException(Problems.INVALID_ITEM, "too large");
        };
        while (tables.source.isEmpty()) {
            tables.writeAsClients();
        }

        assertThatThrownBy(tables::drainStream)
                .isInstanceOfSatisfying(
                        SourceException.class,
                        gap -> assertThat(gap.kind()).isEqualTo(SourceException.Kind.STREAM_GAP));
    }
}
