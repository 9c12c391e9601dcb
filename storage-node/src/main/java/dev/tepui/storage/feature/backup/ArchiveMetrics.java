package dev.tepui.storage.feature.backup;

import dev.tepui.storage.feature.backup.archiving.ArchiveObserver;
import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.metrics.TableLabels;
import dev.tepui.storage.objectstore.ObjectStoreException;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.util.Locale;
import java.util.Set;

/** Metrics for archiving tables to the object store. Thread-safe. */
public final class ArchiveMetrics implements ArchiveObserver {
    private static final String OTHER_REASON = "other";

    private final Counter bytes;
    private final Counter failures;
    private final Counter restarts;
    private final TableLabels tables = new TableLabels();

    public ArchiveMetrics(CollectorRegistry registry) {
        bytes = counter(Metric.ARCHIVED_BYTES, registry);
        failures = counter(Metric.ARCHIVE_FAILURES, registry);
        restarts = counter(Metric.ARCHIVE_RESTARTS, registry);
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

    /** Removes the series of tables that no longer exist. */
    public void retainTables(Set<String> existing) {
        for (String gone : tables.retainTables(existing)) {
            for (Counter counter : new Counter[] {bytes, failures, restarts}) {
                TableLabels.remove(counter, gone);
            }
        }
    }
}
