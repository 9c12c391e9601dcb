package dev.tepui.storage.metrics;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.IntegrityState.Damage;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Exports the verification and repair of this member's data, from the same report as its status. */
public final class IntegrityMetrics extends Collector {
    private final Supplier<IntegrityState> integrity;
    private final LongSupplier epochMillis;

    /** Creates the collector; the caller registers it. */
    public IntegrityMetrics(Supplier<IntegrityState> integrity, LongSupplier epochMillis) {
        this.integrity = integrity;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        IntegrityState state = integrity.get();
        GaugeMetricFamily unrepaired = Families.gauge(Metric.DAMAGE_UNREPAIRED);
        List<String> repairStates = state.damage().stream().map(Damage::state).toList();
        for (String label : List.of(Damage.REPAIRING, Damage.WAITING, Damage.NO_OTHER_COPY)) {
            unrepaired.addMetric(List.of(label), Collections.frequency(repairStates, label));
        }
        GaugeMetricFamily damageAge = Families.gauge(Metric.DAMAGE_AGE_SECONDS);
        state.damage().stream()
                .mapToLong(Damage::foundAtMillis)
                .max()
                .ifPresent(millis -> damageAge.addMetric(List.of(), ageSeconds(millis)));
        GaugeMetricFamily diverged = Families.gauge(Metric.GROUP_DIVERGED);
        GaugeMetricFamily comparisonAge = Families.gauge(Metric.COMPARISON_AGE_SECONDS);
        for (IntegrityState.Comparison comparison : state.comparisons()) {
            List<String> group = List.of(Integer.toString(comparison.group()));
            diverged.addMetric(group, comparison.divergedWithoutMajority() ? 1 : 0);
            comparisonAge.addMetric(
                    group, ageSeconds(Objects.requireNonNullElse(comparison.verifiedAtMillis(), state.sinceMillis())));
        }
        IntegrityState.Scrub scrub = state.scrub();
        long scrubbedAt = Objects.requireNonNullElse(scrub.verifiedAtMillis(), state.sinceMillis());
        return List.of(
                unrepaired,
                damageAge,
                diverged,
                comparisonAge,
                gauge(Metric.SCRUB_AGE_SECONDS, ageSeconds(scrubbedAt)),
                gauge(Metric.SCRUB_PENDING_BYTES, Math.max(0, scrub.bytesTotal() - scrub.bytesDone())),
                gauge(Metric.VERIFICATION_INTERVAL_SECONDS, state.intervalMillis() / MILLISECONDS_PER_SECOND),
                gauge(Metric.DISK_FAILING, state.failingDisk() ? 1 : 0));
    }

    private double ageSeconds(long millis) {
        return Math.max(0, epochMillis.getAsLong() - millis) / MILLISECONDS_PER_SECOND;
    }

    private static GaugeMetricFamily gauge(Metric metric, double value) {
        return Families.gauge(metric).addMetric(List.of(), value);
    }
}
