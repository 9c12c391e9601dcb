package dev.tepui.storage.feature.region;

import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.feature.region.replication.RegionConsumers;
import dev.tepui.storage.feature.region.replication.RegionObserver;
import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.metrics.TableLabels;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.pool.control.region.RegionContact;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import io.prometheus.client.Summary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Metrics for replication to and from other regions. Thread-safe. */
public final class RegionMetrics implements RegionObserver {
    private final Histogram seconds;
    private final Summary tableSeconds;
    private final Counter sent;
    private final Counter taken;
    private final Counter late;
    private final Counter repaired;
    private final TableLabels tables = new TableLabels();

    public RegionMetrics(CollectorRegistry registry) {
        seconds = Histogram.build(Metric.REGION_SECONDS.id(), Metric.REGION_SECONDS.help())
                .labelNames(Metric.REGION_SECONDS.labels())
                // From the latency between regions in one city up to a delay that needs attention.
                .buckets(.025, .05, .1, .2, .4, .7, 1, 2.5, 5, 10, 60, 600)
                .register(registry);
        tableSeconds = Summary.build(Metric.TABLE_REGION_SECONDS.id(), Metric.TABLE_REGION_SECONDS.help())
                .labelNames(Metric.TABLE_REGION_SECONDS.labels())
                .register(registry);
        sent = counter(Metric.REGION_SENT_ITEMS, registry);
        taken = counter(Metric.REGION_TAKEN_ITEMS, registry);
        late = counter(Metric.REGION_LATE_ITEMS, registry);
        repaired = counter(Metric.REGION_REPAIRED_ITEMS, registry);
    }

    private static Counter counter(Metric metric, CollectorRegistry registry) {
        return Counter.build(metric.id(), metric.help())
                .labelNames(metric.labels())
                .register(registry);
    }

    /**
     * Registers the gauges that are read at every scrape.
     *
     * @param contacts this node's contact state with each peer region
     * @param deliveries this node's deliveries
     */
    public void watch(
            Supplier<List<RegionContact>> contacts,
            Supplier<List<DeliveryScheduler.DeliveryStatus>> deliveries,
            LongSupplier epochMillis,
            CollectorRegistry registry) {
        registry.register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                GaugeMetricFamily reachable = family(Metric.REGION_REACHABLE);
                GaugeMetricFamily ahead = family(Metric.REGION_CLOCK_AHEAD_SECONDS);
                GaugeMetricFamily oldest = family(Metric.REGION_OLDEST_SECONDS);
                Map<String, Long> waiting = new TreeMap<>();
                for (RegionContact contact : contacts.get()) {
                    List<String> label = List.of(contact.region());
                    waiting.put(contact.region(), Long.MAX_VALUE);
                    reachable.addMetric(label, contact.reachable() ? 1 : 0);
                    if (contact.clockAheadMillis() != null) {
                        ahead.addMetric(label, contact.clockAheadMillis() / 1e3);
                    }
                }
                deliveries.get().stream()
                        .filter(one -> one.consumer().kind().equals(RegionConsumers.KIND) && one.oldestAtMillis() > 0)
                        .forEach(one -> waiting.merge(one.consumer().name(), one.oldestAtMillis(), Math::min));
                long now = epochMillis.getAsLong();
                waiting.forEach((region, since) -> oldest.addMetric(List.of(region), Math.max(0, now - since) / 1e3));
                return List.of(reachable, ahead, oldest);
            }
        });
    }

    private static GaugeMetricFamily family(Metric metric) {
        return new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }

    @Override
    public void sent(String region, int items) {
        sent.labels(region).inc(items);
    }

    @Override
    public void arrived(String table, String region, long latencyMillis) {
        seconds.labels(region).observe(latencyMillis / 1e3);
        tableSeconds.labels(tables.of(table), region).observe(latencyMillis / 1e3);
    }

    @Override
    public void taken(String region, ItemBatch.Outcome outcome) {
        taken.labels(region).inc(outcome.taken());
        late.labels(region).inc(outcome.late());
    }

    @Override
    public void repaired(String region, long items) {
        repaired.labels(region).inc(items);
    }

    /** Removes the series of tables that no longer exist. */
    public void retainTables(Set<String> existing) {
        for (String gone : tables.retainTables(existing)) {
            TableLabels.remove(tableSeconds, gone);
        }
    }
}
