package dev.tepui.storage.feature.backup;

import dev.tepui.storage.feature.backup.archiving.ArchiveObserver;
import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.metrics.TableLabels;
import dev.tepui.storage.objectstore.ObjectStoreException;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Metrics for archiving tables to the object store. Thread-safe. */
public final class ArchiveMetrics extends Collector implements ArchiveObserver {
    private static final String OTHER_REASON = "other";

    private record Tracked(String table, int group, Supplier<OptionalLong> bytes) {}

    private final Set<Tracked> tracked = ConcurrentHashMap.newKeySet();
    private final Counter bytes;
    private final Counter failures;
    private final Counter restarts;
    private final TableLabels tables = new TableLabels();

    public ArchiveMetrics(CollectorRegistry registry) {
        bytes = counter(Metric.ARCHIVED_BYTES, registry);
        failures = counter(Metric.ARCHIVE_FAILURES, registry);
        restarts = counter(Metric.ARCHIVE_RESTARTS, registry);
        register(registry);
    }

    private static Counter counter(Metric metric, CollectorRegistry registry) {
        return Counter.build(metric.id(), metric.help())
                .labelNames(metric.labels())
                .register(registry);
    }

    @Override
    public void copied(String table, long copiedBytes) {
        String label = tables.of(table);
        bytes.labels(label).inc(copiedBytes);
        // Initializes the counter at zero. The first observed value is not an increase, so no alert would fire on it.
        restarts.labels(label);
    }

    @Override
    public void failed(String table, ObjectStoreException.Kind reasonOrNull) {
        String reason =
                reasonOrNull == null ? OTHER_REASON : reasonOrNull.name().toLowerCase(Locale.ROOT);
        failures.labels(tables.of(table), reason).inc();
    }

    @Override
    public void restarted(String table) {
        restarts.labels(tables.of(table)).inc();
    }

    @Override
    public Runnable track(String table, int group, Supplier<OptionalLong> size) {
        Tracked archive = new Tracked(table, group, size);
        tracked.add(archive);
        return () -> tracked.remove(archive);
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Map<List<String>, Long> sizes = new HashMap<>();
        tracked.forEach(archive -> archive.bytes()
                .get()
                .ifPresent(size -> sizes.merge(
                        List.of(tables.of(archive.table()), String.valueOf(archive.group())), size, Long::sum)));
        Metric metric = Metric.ARCHIVE_BYTES;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        sizes.forEach(family::addMetric);
        return List.of(family);
    }

    /** Removes the series of tables that no longer exist. */
    public void retainTables(Set<String> existing) {
        for (String gone : tables.retainTables(existing)) {
            for (Counter counter : new Counter[] {bytes, failures, restarts}) {
                TableLabels.remove(counter, gone);
            }
        }
    }
}
