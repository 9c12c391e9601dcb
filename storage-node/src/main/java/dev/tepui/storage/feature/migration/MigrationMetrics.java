package dev.tepui.storage.feature.migration;

import dev.tepui.storage.feature.migration.runner.MigrationWork;
import dev.tepui.storage.metrics.Metric;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Exports the state of live migrations at every scrape. Only the catalogue's leader has any. */
public final class MigrationMetrics extends Collector {
    private final Supplier<List<MigrationWork.Status>> migrations;
    private final LongSupplier epochMillis;

    /** Creates the collector; the caller registers it. */
    public MigrationMetrics(Supplier<List<MigrationWork.Status>> migrations, LongSupplier epochMillis) {
        this.migrations = migrations;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Map<Metric, GaugeMetricFamily> families = new EnumMap<>(Metric.class);
        for (Metric metric : EnumSet.range(Metric.MIGRATION_PHASE, Metric.MIGRATION_SOURCE_STILL_WRITTEN)) {
            families.put(metric, new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels())));
        }
        migrations.get().forEach(status -> add(status, families));
        return List.copyOf(families.values());
    }

    private void add(MigrationWork.Status status, Map<Metric, GaugeMetricFamily> families) {
        Migration migration = status.migration();
        MigrationProgress progress = status.progress();
        List<String> table = List.of(status.table());
        families.get(Metric.MIGRATION_PHASE)
                .addMetric(List.of(status.table(), migration.phase(progress).shown()), 1);
        if (migration.stage() == Migration.Stage.INBOUND) {
            families.get(Metric.MIGRATION_LAG_SECONDS).addMetric(table, lagSeconds(progress.caughtUpMillis()));
        }
        if (migration.reverseCapture() != null) {
            families.get(Metric.MIGRATION_REVERSE_LAG_SECONDS)
                    .addMetric(table, lagSeconds(progress.reverseCaughtUpMillis()));
        }
        families.get(Metric.MIGRATION_ITEMS_COPIED)
                .addMetric(table, progress.copied().items());
        families.get(Metric.MIGRATION_CHANGES_APPLIED).addMetric(table, progress.changesApplied());
        if (progress.lastVerification() != null) {
            families.get(Metric.MIGRATION_VERIFICATION_DIFFERENCES)
                    .addMetric(table, progress.lastVerification().differences());
        }
        MigrationProgress.Problem problem = migration.problem(progress);
        if (problem != null) {
            families.get(Metric.MIGRATION_PROBLEM).addMetric(List.of(status.table(), problem.reason()), 1);
        }
        families.get(Metric.MIGRATION_SOURCE_STILL_WRITTEN).addMetric(table, progress.sourceStillWritten() ? 1 : 0);
    }

    private double lagSeconds(long caughtUpMillis) {
        return caughtUpMillis == 0
                ? Double.POSITIVE_INFINITY
                : Math.max(0, epochMillis.getAsLong() - caughtUpMillis) / 1e3;
    }
}
