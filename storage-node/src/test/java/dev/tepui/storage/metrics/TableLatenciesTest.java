package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableLatenciesTest {
    private final CollectorRegistry registry = new CollectorRegistry();
    private final TableLatencies latencies = new TableLatencies(registry);

    @Test
    void shouldKeepHistogramsOnlyForTablesInUse() {
        IntStream.range(0, 2_500).forEach(table -> latencies.record("GetItem", "t" + table, 1));
        assertThat(tables()).hasSize(TableLatencies.HISTOGRAMS_MAX);

        latencies.removeIdle(TableLatencies.PERIOD_MILLIS);
        latencies.record("GetItem", "busy", 1);
        latencies.removeIdle(2 * TableLatencies.PERIOD_MILLIS);
        assertThat(tables()).containsExactly("busy");

        latencies.retainTables(Set.of());
        assertThat(tables()).isEmpty();
    }

    private List<String> tables() {
        return registry.metricFamilySamples().nextElement().samples.stream()
                .map(sample -> sample.labelValues.get(1))
                .distinct()
                .toList();
    }
}
