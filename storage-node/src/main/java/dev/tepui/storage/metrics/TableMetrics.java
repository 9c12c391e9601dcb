package dev.tepui.storage.metrics;

import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.pool.request.admission.Rejection;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;

/**
 * Records per-table usage, such as consumed capacity and throttling. As cheap as {@link RequestMetrics}: two map
 * lookups, and no allocation after the first request for a table.
 */
public final class TableMetrics implements TableUsageObserver {
    private final Counter readUnits;
    private final Counter writeUnits;
    private final Counter returned;
    private final Counter conflicts;
    private final Counter expired;
    private final Counter throttled;
    private final Counter cost;
    private final Counter rejections;
    private final DoubleAdder allReadUnits = new DoubleAdder();
    private final DoubleAdder allWriteUnits = new DoubleAdder();
    private final TableLabels labels = new TableLabels();
    private final Map<String, TableCounters> tables = new ConcurrentHashMap<>();

    /** The counters of one table. Read units are keyed by index, with the empty string for the table itself. */
    private record TableCounters(
            Map<String, Counter.Child> readUnits,
            Counter.Child writeUnits,
            Counter.Child returned,
            Counter.Child conflicts,
            Counter.Child expired,
            Counter.Child cost) {}

    public TableMetrics(CollectorRegistry registry) {
        readUnits = counter(Metric.CONSUMED_READ_UNITS, registry);
        writeUnits = counter(Metric.CONSUMED_WRITE_UNITS, registry);
        returned = counter(Metric.RETURNED_ITEMS, registry);
        conflicts = counter(Metric.TRANSACTION_CONFLICTS, registry);
        expired = counter(Metric.EXPIRED_ITEMS, registry);
        throttled = counter(Metric.THROTTLE_EVENTS, registry);
        cost = counter(Metric.ADMISSION_COST_SECONDS, registry);
        rejections = counter(Metric.ADMISSION_REJECTIONS, registry);
    }

    private static Counter counter(Metric metric, CollectorRegistry registry) {
        return Counter.build(metric.id(), metric.help())
                .labelNames(metric.labels())
                .register(registry);
    }

    @Override
    public void read(String table, String index, double units) {
        allReadUnits.add(units);
        String label = labels.of(table);
        // Indexes of tables without their own label have none either.
        String ofIndex = TableLabels.isTableName(label) ? index : "";
        Map<String, Counter.Child> byIndex = counters(label).readUnits();
        Counter.Child child = byIndex.get(ofIndex);
        if (child == null) {
            child = byIndex.computeIfAbsent(ofIndex, name -> readUnits.labels(label, name));
        }
        child.inc(units);
    }

    @Override
    public void written(String table, double units) {
        allWriteUnits.add(units);
        counters(labels.of(table)).writeUnits().inc(units);
    }

    @Override
    public void returned(String table, int items) {
        counters(labels.of(table)).returned().inc(items);
    }

    @Override
    public void conflicted(String table, int items) {
        counters(labels.of(table)).conflicts().inc(items);
    }

    @Override
    public void throttled(String table, String index, String reason) {
        String label = labels.of(table);
        // Registers the table, so that these series are removed together with its others.
        counters(label);
        throttled
                .labels(label, TableLabels.isTableName(label) ? index : "", reason)
                .inc();
    }

    @Override
    public void admitted(String table, long micros) {
        counters(labels.of(table)).cost().inc(micros / 1e6);
    }

    @Override
    public void rejected(String table, Rejection cause) {
        String label = labels.of(table);
        counters(label);
        rejections.labels(label, cause.label()).inc();
    }

    /** The read units of all tables, including deleted ones. */
    public double allReadUnits() {
        return allReadUnits.sum();
    }

    /** The write units of all tables, including deleted ones. */
    public double allWriteUnits() {
        return allWriteUnits.sum();
    }

    /** Records the deletion of expired items. */
    public void expired(String table, int items) {
        counters(labels.of(table)).expired().inc(items);
    }

    private TableCounters counters(String label) {
        TableCounters counters = tables.get(label);
        if (counters == null) {
            counters = tables.computeIfAbsent(
                    label,
                    name -> new TableCounters(
                            new ConcurrentHashMap<>(Map.of("", readUnits.labels(name, ""))),
                            writeUnits.labels(name),
                            returned.labels(name),
                            conflicts.labels(name),
                            expired.labels(name),
                            cost.labels(name)));
        }
        return counters;
    }

    /** Removes the series of tables that no longer exist. */
    public void retainTables(Set<String> existing) {
        labels.retainTables(existing);
        // Does not use the result of the call above, because a request that has just looked up its label may be
        // recorded after it.
        for (String gone : TableLabels.dropped(tables.keySet(), existing)) {
            tables.remove(gone);
            for (Counter counter :
                    List.of(readUnits, writeUnits, returned, conflicts, expired, throttled, cost, rejections)) {
                TableLabels.remove(counter, gone);
            }
        }
    }
}
