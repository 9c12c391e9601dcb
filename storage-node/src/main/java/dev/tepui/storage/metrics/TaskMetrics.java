package dev.tepui.storage.metrics;

import dev.tepui.storage.task.TaskMonitor;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.Supplier;

/** Exports the health of background tasks. Ages come from the monotonic clock, so clock skew cannot cause an alert. */
public final class TaskMetrics extends Collector {
    private final Supplier<List<TaskMonitor.Health>> tasks;

    /** Creates the collector; the caller registers it. */
    public TaskMetrics(Supplier<List<TaskMonitor.Health>> tasks) {
        this.tasks = tasks;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        GaugeMetricFamily ages = Families.gauge(Metric.TASK_LAST_SUCCESS_AGE_SECONDS);
        GaugeMetricFamily limits = Families.gauge(Metric.TASK_MAX_SUCCESS_AGE_SECONDS);
        CounterMetricFamily failures = new CounterMetricFamily(
                Metric.TASK_FAILURES.id(), Metric.TASK_FAILURES.help(), List.of(Metric.TASK_FAILURES.labels()));
        for (TaskMonitor.Health health : tasks.get()) {
            ages.addMetric(List.of(health.task()), health.successAgeMillis() / MILLISECONDS_PER_SECOND);
            limits.addMetric(List.of(health.task()), health.maxSuccessAgeMillis() / MILLISECONDS_PER_SECOND);
            failures.addMetric(List.of(health.task(), "expected"), health.expectedFailures());
            failures.addMetric(List.of(health.task(), "unexpected"), health.unexpectedFailures());
        }
        return List.of(ages, limits, failures);
    }
}
