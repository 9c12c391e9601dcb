package dev.tepui.storage.metrics;

import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Exports how long requests wait for admission, and what background work gets. */
public final class AdmissionMetrics extends Collector {
    private final Admission admission;

    /** Creates the collector; the caller registers it. */
    public AdmissionMetrics(Admission admission) {
        this.admission = admission;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Map<List<String>, LatencyHistogram> waits = new LinkedHashMap<>();
        GaugeMetricFamily waiting = Families.gauge(Metric.ADMISSION_WAITING);
        GaugeMetricFamily limits = Families.gauge(Metric.ADMISSION_LIMIT_SECONDS);
        for (Admission.GateState state : admission.states()) {
            List<String> gate = List.of(state.gate().label());
            waits.put(gate, state.waits());
            waiting.addMetric(gate, state.waiting());
            limits.addMetric(gate, state.limit() / 1e6);
        }
        BackgroundBudget budget = admission.budget();
        CounterMetricFamily costs = Families.counter(Metric.BACKGROUND_COST_SECONDS);
        CounterMetricFamily paused = Families.counter(Metric.BACKGROUND_WAIT_SECONDS);
        budget.totals().forEach((work, totals) -> {
            costs.addMetric(List.of(work.label()), totals.micros() / 1e6);
            paused.addMetric(List.of(work.label()), totals.waitedMillis() / 1e3);
        });
        return List.of(
                Families.histogram(Metric.ADMISSION_WAIT_SECONDS, waits),
                waiting,
                limits,
                Families.gauge(Metric.BACKGROUND_BUDGET_CPUS).addMetric(List.of(), budget.cpus()),
                costs,
                paused);
    }
}
