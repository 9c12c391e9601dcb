package dev.tepui.storage.metrics;

import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.Supplier;

/** Exports the groups that poison entries have stopped on this member. */
public final class StoppedGroupMetrics extends Collector {

    private final Supplier<List<PoisonEntries.Stop>> stops;

    /** Creates the collector; the caller registers it. */
    public StoppedGroupMetrics(Supplier<List<PoisonEntries.Stop>> stops) {
        this.stops = stops;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        GaugeMetricFamily stopped = Families.gauge(Metric.GROUP_STOPPED);
        stops.get()
                .forEach(stop ->
                        stopped.addMetric(List.of(Integer.toString(stop.entry().group())), 1));
        return List.of(stopped);
    }
}
