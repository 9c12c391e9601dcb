package dev.tepui.storage.metrics;

import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.request.RequestObserver;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.Histogram;
import io.prometheus.client.Summary;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records request counts and latencies. Called once per request on event loops, so it needs only a few map lookups.
 *
 * <p>The label {@code table} is empty for requests without a table, and for tables that do not exist, because a client
 * could otherwise create unbounded series. Other values follow {@link TableLabels}.
 */
public final class RequestMetrics implements RequestObserver {
    private final Counter requests;
    private final Histogram seconds;
    private final Summary tableSeconds;
    private final TableLatencies latencies;
    private final TableUsageObserver usage;
    private final TableLabels labels = new TableLabels();
    private final Map<String, Histogram.Child> operations = new ConcurrentHashMap<>();
    /** Keyed by table label, then by operation. */
    private final Map<String, Map<String, TableCounters>> tables = new ConcurrentHashMap<>();

    /** The metrics of one operation on one table; request counters are keyed by result. */
    private record TableCounters(Summary.Child seconds, Map<String, Counter.Child> requests) {}

    /** Registers the metrics; {@code usage} is notified of the capacity that requests consume. */
    public RequestMetrics(CollectorRegistry registry, TableUsageObserver usage) {
        this.usage = usage;
        latencies = new TableLatencies(registry);
        requests = Counter.build(Metric.REQUESTS.id(), Metric.REQUESTS.help())
                .labelNames(Metric.REQUESTS.labels())
                .register(registry);
        seconds = Histogram.build(Metric.REQUEST_SECONDS.id(), Metric.REQUEST_SECONDS.help())
                .labelNames(Metric.REQUEST_SECONDS.labels())
                // From an in-memory read up to a client's timeout.
                .buckets(.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10)
                .register(registry);
        tableSeconds = Summary.build(Metric.TABLE_REQUEST_SECONDS.id(), Metric.TABLE_REQUEST_SECONDS.help())
                .labelNames(Metric.TABLE_REQUEST_SECONDS.labels())
                .register(registry);
    }

    @Override
    public TableUsageObserver usage() {
        return usage;
    }

    @Override
    public void responded(String operation, String table, String result, long nanos) {
        Histogram.Child duration = operations.get(operation);
        if (duration == null) {
            duration = operations.computeIfAbsent(operation, seconds::labels);
        }
        duration.observe(nanos / 1e9);
        String label = labels.of(table);
        TableCounters counters = counters(label, operation);
        // Requests without a table are counted but have no per-table latency.
        if (table != null && result.equals(OK)) {
            counters.seconds().observe(nanos / 1e9);
            latencies.record(operation, table, nanos);
        }
        Counter.Child child = counters.requests().get(result);
        if (child == null) {
            child = counters.requests().computeIfAbsent(result, name -> requests.labels(operation, label, name));
        }
        child.inc();
    }

    private TableCounters counters(String label, String operation) {
        Map<String, TableCounters> byOperation = tables.get(label);
        if (byOperation == null) {
            byOperation = tables.computeIfAbsent(label, name -> new ConcurrentHashMap<>());
        }
        TableCounters counters = byOperation.get(operation);
        if (counters == null) {
            counters = byOperation.computeIfAbsent(
                    operation,
                    name -> new TableCounters(
                            label.isEmpty() ? null : tableSeconds.labels(name, label), new ConcurrentHashMap<>()));
        }
        return counters;
    }

    /** Removes the series of tables that no longer exist. */
    public void retainTables(Set<String> existing) {
        latencies.retainTables(existing);
        labels.retainTables(existing);
        // Does not use the result of the call above, because a request that has just looked up its label may be
        // recorded after it.
        for (String gone : TableLabels.dropped(tables.keySet(), existing)) {
            tables.remove(gone);
            TableLabels.remove(requests, gone);
            TableLabels.remove(tableSeconds, gone);
        }
    }

    TableLatencies latencies() {
        return latencies;
    }
}
