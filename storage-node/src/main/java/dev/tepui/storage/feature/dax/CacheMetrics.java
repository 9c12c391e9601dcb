package dev.tepui.storage.feature.dax;

import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.metrics.Families;
import dev.tepui.storage.metrics.Metric;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import java.util.List;

/** Exports the hit rate and the memory of the DAX cache. */
public final class CacheMetrics extends Collector {
    private final ResponseCache cache;

    /** Creates the collector; the caller registers it. */
    public CacheMetrics(ResponseCache cache) {
        this.cache = cache;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        CounterMetricFamily requests = Families.counter(Metric.CACHE_REQUESTS);
        cache.counts()
                .forEach((operation, counts) -> requests.addMetric(
                                List.of(operation, "hit"), counts.hits().doubleValue())
                        .addMetric(List.of(operation, "miss"), counts.misses().doubleValue()));
        return List.of(
                requests,
                Families.gauge(Metric.CACHE_MEMORY_BYTES).addMetric(List.of(), (double) cache.usedBytes()),
                Families.gauge(Metric.CACHE_MEMORY_LIMIT_BYTES).addMetric(List.of(), (double) cache.maxBytes()));
    }
}
