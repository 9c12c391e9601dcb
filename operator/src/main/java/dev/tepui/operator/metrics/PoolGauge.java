package dev.tepui.operator.metrics;

import dev.tepui.crd.v1alpha1.StoragePool;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A gauge with one series per pool, so that an alert can name a pool that has no running member. Thread-safe. */
final class PoolGauge {
    private final SeriesGauge gauge;
    private final Function<StoragePool, Optional<Long>> measure;
    private final Function<StoragePool, Tags> labels;

    /** @param measure returns nothing for a pool that has no series */
    PoolGauge(MeterRegistry registry, String name, String description, Function<StoragePool, Optional<Long>> measure) {
        this(registry, name, description, measure, pool -> Tags.empty());
    }

    PoolGauge(
            MeterRegistry registry,
            String name,
            String description,
            Function<StoragePool, Optional<Long>> measure,
            Function<StoragePool, Tags> labels) {
        this.labels = labels;
        this.gauge = new SeriesGauge(registry, name, description);
        this.measure = measure;
    }

    void refresh(List<StoragePool> pools) {
        Map<Tags, Long> next = new HashMap<>();
        pools.forEach(pool ->
                measure.apply(pool).ifPresent(value -> next.put(tags(pool).and(labels.apply(pool)), value)));
        gauge.set(next);
    }

    /** Prometheus sets the label "namespace" to the namespace of the operator. */
    private static Tags tags(StoragePool pool) {
        return Tags.of(
                "pool_namespace",
                pool.getMetadata().getNamespace(),
                "pool",
                pool.getMetadata().getName());
    }
}
