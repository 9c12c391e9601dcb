package dev.tepui.storage.metrics;

import io.prometheus.client.Collector;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Exports the size of this member's files, once it has been measured. */
public final class OwnFilesMetrics extends Collector {
    private final Supplier<OptionalLong> bytes;

    public OwnFilesMetrics(Supplier<OptionalLong> bytes) {
        this.bytes = bytes;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        return bytes.get().stream()
                .<MetricFamilySamples>mapToObj(
                        known -> Families.gauge(Metric.DISK_OWN_BYTES).addMetric(List.of(), known))
                .toList();
    }
}
