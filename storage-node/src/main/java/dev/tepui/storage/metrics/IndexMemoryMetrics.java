package dev.tepui.storage.metrics;

import dev.tepui.admin.NodeStatus;
import io.prometheus.client.Collector;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Exports whether the store's index and filter blocks fit the block cache. */
public final class IndexMemoryMetrics extends Collector {
    private final Supplier<Optional<NodeStatus.IndexMemory>> memory;

    public IndexMemoryMetrics(Supplier<Optional<NodeStatus.IndexMemory>> memory) {
        this.memory = memory;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        return memory.get()
                .map(known -> List.of(
                        gauge(Metric.STORE_INDEX_BYTES, known.bytes()),
                        gauge(Metric.STORE_INDEX_CAPACITY_BYTES, known.capacityBytes()),
                        gauge(Metric.STORE_NEEDED_MEMORY_BYTES, known.neededMemoryBytes())))
                .orElse(List.of());
    }

    private static MetricFamilySamples gauge(Metric metric, long value) {
        return Families.gauge(metric).addMetric(List.of(), value);
    }
}
