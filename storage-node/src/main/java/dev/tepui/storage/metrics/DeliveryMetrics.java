package dev.tepui.storage.metrics;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.delivery.SinkObserver;
import dev.tepui.storage.model.changelog.Change;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Metrics for the delivery of changes to their consumers. Thread-safe. */
public final class DeliveryMetrics implements DeliveryObserver, SinkObserver {
    /** How long the series of a deleted table outlive its last dropped change, so that Prometheus scrapes them. */
    static final long DROPPED_RETENTION_MILLIS = 900_000;

    private final Histogram seconds;
    private final Counter delivered;
    private final Counter failures;
    private final Counter deadLetters;
    private final Counter dropped;
    private final Counter indexUnits;
    private final TableLabels tables = new TableLabels();
    private final Map<String, Long> droppedAtMillisByTable = new ConcurrentHashMap<>();
    private final LongSupplier epochMillis;

    public DeliveryMetrics(CollectorRegistry registry, LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
        seconds = Histogram.build(Metric.DELIVERY_SECONDS.id(), Metric.DELIVERY_SECONDS.help())
                .labelNames(Metric.DELIVERY_SECONDS.labels())
                // From the batching delay up to a delay that needs attention.
                .buckets(.01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 60, 600)
                .register(registry);
        delivered = counter(Metric.DELIVERED_CHANGES, registry);
        failures = counter(Metric.DELIVERY_FAILURES, registry);
        deadLetters = counter(Metric.DEAD_LETTERS, registry);
        dropped = counter(Metric.DROPPED_CHANGES, registry);
        indexUnits = counter(Metric.INDEX_WRITE_UNITS, registry);
    }

    private static Counter counter(Metric metric, CollectorRegistry registry) {
        return Counter.build(metric.id(), metric.help())
                .labelNames(metric.labels())
                .register(registry);
    }

    /** Registers a collector that reads this node's deliveries at every scrape. */
    public void watch(Supplier<List<DeliveryScheduler.DeliveryStatus>> deliveries, CollectorRegistry registry) {
        registry.register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                return List.of(oldest(deliveries.get()));
            }
        });
    }

    private GaugeMetricFamily oldest(List<DeliveryScheduler.DeliveryStatus> waiting) {
        Metric metric = Metric.DELIVERY_OLDEST_SECONDS;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        Map<List<String>, Double> byLabels = new HashMap<>();
        long now = epochMillis.getAsLong();
        for (DeliveryScheduler.DeliveryStatus one : waiting) {
            double age = one.oldestAtMillis() == 0 ? 0 : Math.max(0, now - one.oldestAtMillis()) / 1e3;
            ChangeConsumer consumer = one.consumer();
            byLabels.merge(List.of(labels(one.table(), consumer.kind(), consumer.name())), age, Math::max);
        }
        byLabels.forEach(family::addMetric);
        return family;
    }

    /** Initializes the counters at zero. The first observed value is not an increase, so no alert would fire on it. */
    @Override
    public void begun(String table, ChangeConsumer consumer) {
        String[] labels = labels(table, consumer.kind(), consumer.name());
        delivered.labels(labels);
        failures.labels(labels);
        if (consumer.kind().equals(SinkObserver.KIND)) {
            deadLetters.labels(labels);
            dropped.labels(labels);
        }
        if (consumer instanceof IndexConsumer) {
            indexed(table, consumer.name(), 0);
        }
    }

    @Override
    public void indexed(String table, String index, long units) {
        String label = tables.of(table);
        indexUnits.labels(label, TableLabels.isTableName(label) ? index : "").inc(units);
    }

    @Override
    public void delivered(String table, ChangeConsumer consumer, List<Change> changes) {
        long now = epochMillis.getAsLong();
        Histogram.Child histogram = seconds.labels(consumer.kind());
        for (Change change : changes) {
            // A backfill record is not a recent write.
            if (change.cause() != Change.Cause.BACKFILL) {
                histogram.observe(Math.max(0, now - change.atMillis()) / 1e3);
            }
        }
        delivered.labels(labels(table, consumer.kind(), consumer.name())).inc(changes.size());
    }

    @Override
    public void failed(String table, ChangeConsumer consumer) {
        failures.labels(labels(table, consumer.kind(), consumer.name())).inc();
    }

    @Override
    public void deadLettered(String table, String sink, int changes) {
        deadLetters.labels(labels(table, SinkObserver.KIND, sink)).inc(changes);
    }

    @Override
    public void dropped(String table, String sink, int changes) {
        droppedAtMillisByTable.put(table, epochMillis.getAsLong());
        dropped.labels(labels(table, SinkObserver.KIND, sink)).inc(changes);
    }

    /** Removes the series of tables that no longer exist, unless they have recently dropped changes. */
    public void retainTables(Set<String> existing) {
        long now = epochMillis.getAsLong();
        droppedAtMillisByTable.values().removeIf(at -> now - at >= DROPPED_RETENTION_MILLIS);
        Set<String> retained = new HashSet<>(existing);
        retained.addAll(droppedAtMillisByTable.keySet());
        for (String gone : tables.retainTables(retained)) {
            for (Counter counter : new Counter[] {delivered, failures, deadLetters, dropped, indexUnits}) {
                TableLabels.remove(counter, gone);
            }
        }
    }

    private String[] labels(String table, String kind, String consumer) {
        String label = tables.of(table);
        return new String[] {label, kind, TableLabels.isTableName(label) ? consumer : TableLabels.OTHER_TABLES};
    }
}
