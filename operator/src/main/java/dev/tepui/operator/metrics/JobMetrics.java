package dev.tepui.operator.metrics;

import dev.tepui.crd.v1alpha1.ProgressEstimate;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exports the progress of restores, imports and index backfills, as the status of their Tables has it. */
final class JobMetrics {
    private record Running(Tags tags, int percent, ProgressEstimate estimate) {}

    private final SeriesGauge percent;
    private final SeriesGauge rate;
    private final SeriesGauge left;

    JobMetrics(MeterRegistry registry) {
        percent = new SeriesGauge(
                registry,
                "tepui.operator.table.load.progress.percent",
                "Progress of a restore or import including its indexes (index is empty), or of an index backfill."
                        + " Present only while it runs.");
        rate = new SeriesGauge(
                registry,
                "tepui.operator.table.load.items.per.second",
                "Mean rate of a restore, import or index backfill since it began.");
        left = new SeriesGauge(
                registry,
                "tepui.operator.table.load.remaining.seconds",
                "The time that a restore, import or index backfill still needs at its mean rate.");
    }

    void refresh(Stream<Table> tables) {
        List<Running> jobs = tables.filter(table -> table.getStatus() != null)
                .flatMap(JobMetrics::jobsOf)
                .toList();
        List<Running> estimated =
                jobs.stream().filter(job -> job.estimate() != null).toList();
        percent.set(series(jobs, job -> (long) job.percent()));
        rate.set(series(estimated, job -> job.estimate().itemsPerSecond()));
        left.set(series(estimated, job -> job.estimate().secondsLeft()));
    }

    private static Map<Tags, Long> series(List<Running> jobs, Function<Running, Long> value) {
        return jobs.stream().collect(Collectors.toMap(Running::tags, value, (first, second) -> first));
    }

    private static Stream<Running> jobsOf(Table table) {
        TableStatus status = table.getStatus();
        // Prometheus sets the label "namespace" to the namespace of the operator.
        Tags tags = Tags.of(
                "table_namespace",
                String.valueOf(table.getMetadata().getNamespace()),
                "table",
                String.valueOf(table.getMetadata().getName()),
                "index",
                "");
        Stream<Running> restore = Stream.ofNullable(status.restoreSummary)
                .filter(summary ->
                        Boolean.TRUE.equals(summary.restoreInProgress()) && summary.progressPercent() != null)
                .map(summary -> new Running(tags, summary.progressPercent(), summary.estimate()));
        Stream<Running> inPlace = Stream.ofNullable(status.restoreInPlace)
                .filter(staged -> staged.switchDateTime() == null && staged.progressPercent() != null)
                .map(staged -> new Running(tags, staged.progressPercent(), staged.estimate()));
        Stream<Running> backfills = Stream.ofNullable(status.globalSecondaryIndexesDescriptions)
                .flatMap(List::stream)
                .filter(index -> index.backfillPercent() != null)
                .map(index ->
                        new Running(tags.and("index", index.indexName()), index.backfillPercent(), index.estimate()));
        return Stream.of(restore, inPlace, backfills).flatMap(jobs -> jobs);
    }
}
