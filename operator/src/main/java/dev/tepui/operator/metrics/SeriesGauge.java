package dev.tepui.operator.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;

/** A gauge whose series come and go. Thread-safe. */
final class SeriesGauge {
    private final MultiGauge gauge;
    private volatile Map<Tags, Long> values = Map.of();

    SeriesGauge(MeterRegistry registry, String name, String description) {
        gauge = MultiGauge.builder(name).description(description).register(registry);
    }

    /** Adds and removes series. Existing series stay registered, so no scrape misses them. */
    synchronized void set(Map<Tags, Long> next) {
        values = next;
        gauge.register(next.keySet().stream()
                .<MultiGauge.Row<?>>map(
                        tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, next.get(tags))))
                .toList());
    }
}
