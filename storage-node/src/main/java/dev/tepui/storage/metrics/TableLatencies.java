package dev.tepui.storage.metrics;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Histogram;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Keeps latency histograms for a bounded number of tables and operations that are in use. Thread-safe. */
final class TableLatencies {
    static final int HISTOGRAMS_MAX = 200;
    static final long PERIOD_MILLIS = 300_000;

    private record Key(String operation, String table) {}

    /** @param requests those of the current period */
    private record Series(Histogram.Child seconds, LongAdder requests) {}

    private final Histogram histogram;
    private final Map<Key, Series> series = new ConcurrentHashMap<>();
    private long period;

    TableLatencies(CollectorRegistry registry) {
        histogram = Histogram.build(Metric.TABLE_LATENCY_SECONDS.id(), Metric.TABLE_LATENCY_SECONDS.help())
                .labelNames(Metric.TABLE_LATENCY_SECONDS.labels())
                .buckets(.0005, .001, .0025, .005, .01, .025, .05, .1, .25, 1, 5)
                .register(registry);
    }

    void record(String operation, String table, long nanos) {
        Key key = new Key(operation, table);
        Series known = series.get(key);
        if (known == null && series.size() < HISTOGRAMS_MAX) {
            known = add(key);
        }
        if (known != null) {
            known.seconds().observe(nanos / 1e9);
            known.requests().increment();
        }
    }

    private synchronized Series add(Key key) {
        return series.computeIfAbsent(
                key, absent -> new Series(histogram.labels(key.operation(), key.table()), new LongAdder()));
    }

    /**
     * Once per period, removes the idle histograms. At the limit, the least used ones also make room for busier ones.
     */
    synchronized void removeIdle(long nowMillis) {
        if (nowMillis / PERIOD_MILLIS == period) {
            return;
        }
        period = nowMillis / PERIOD_MILLIS;
        int excess = series.size() >= HISTOGRAMS_MAX ? HISTOGRAMS_MAX / 10 : 0;
        List<Map.Entry<Key, Long>> byUse = series.entrySet().stream()
                .map(entry ->
                        Map.entry(entry.getKey(), entry.getValue().requests().sumThenReset()))
                .sorted(Map.Entry.comparingByValue())
                .toList();
        for (int i = 0; i < byUse.size() && (i < excess || byUse.get(i).getValue() == 0); i++) {
            remove(byUse.get(i).getKey());
        }
    }

    synchronized void retainTables(Set<String> existing) {
        series.keySet().stream().filter(key -> !existing.contains(key.table())).forEach(this::remove);
    }

    private void remove(Key key) {
        series.remove(key);
        histogram.remove(key.operation(), key.table());
    }
}
