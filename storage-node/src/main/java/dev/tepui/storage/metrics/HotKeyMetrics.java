package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.insights.KeyCounts;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Exports the hottest key's share of the traffic that this member has counted. It never exports a key. */
public final class HotKeyMetrics extends Collector {
    private final Supplier<Catalogue> catalogue;
    private final KeyCounters counters;

    /** Creates the collector; the caller registers it. */
    public HotKeyMetrics(Supplier<Catalogue> catalogue, KeyCounters counters) {
        this.catalogue = catalogue;
        this.counters = counters;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Metric metric = Metric.HOTTEST_KEY_SHARE;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        catalogue.get().tables().values().stream()
                .filter(table -> !InsightsSettings.enabled(table.definition()).isEmpty())
                .limit(TableLabels.TABLES_MAX)
                .forEach(table -> add(family, table));
        return List.of(family);
    }

    private void add(GaugeMetricFamily family, Table table) {
        for (InsightsSetting setting : InsightsSettings.enabled(table.definition())) {
            if (setting.mode() == InsightsSetting.Mode.ACCESSED_AND_THROTTLED_KEYS) {
                KeyCounts counts = counters.of(table, setting.index()).traffic().accessed();
                family.addMetric(
                        List.of(table.name(), Objects.requireNonNullElse(setting.index(), "")),
                        counts.keys().isEmpty()
                                ? 0
                                : counts.shareOf(counts.keys().getFirst()));
            }
        }
    }
}
