package dev.tepui.storage.feature.region;

import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Exports, per peer region, the time up to which anti-entropy has verified the shared tables: the minimum over all of
 * them.
 */
public final class AntiEntropyMetrics extends Collector {
    private final Supplier<Catalogue> catalogue;

    /** The catalogue is read at every scrape. */
    public AntiEntropyMetrics(Supplier<Catalogue> catalogue) {
        this.catalogue = catalogue;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Map<String, Long> equalMillis = new TreeMap<>();
        for (Table table : catalogue.get().tables().values()) {
            for (TableReplica replica : table.consumers().replicas().receiving()) {
                Long millis =
                        table.consumers().replicas().watermark().equalMillis().get(replica.tableId());
                if (millis != null) {
                    equalMillis.merge(replica.region(), millis, Math::min);
                }
            }
        }
        Metric metric = Metric.REGION_EQUAL_TIMESTAMP;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        equalMillis.forEach((region, millis) -> family.addMetric(List.of(region), millis / 1e3));
        return List.of(family);
    }
}
