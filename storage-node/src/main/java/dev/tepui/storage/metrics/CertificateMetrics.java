package dev.tepui.storage.metrics;

import dev.tepui.storage.mounted.tls.TlsState;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Exports the time until the node's certificates expire, computed at every scrape. */
public final class CertificateMetrics extends Collector {
    private final Supplier<TlsState> state;
    private final LongSupplier epochMillis;

    /** Creates the collector; the caller registers it. */
    public CertificateMetrics(Supplier<TlsState> state, LongSupplier epochMillis) {
        this.state = state;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Metric metric = Metric.CERTIFICATE_EXPIRY_SECONDS;
        GaugeMetricFamily family = new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
        TlsState now = state.get();
        add(family, "api", now.api());
        add(family, "members", now.members());
        return List.of(family);
    }

    private void add(GaugeMetricFamily family, String name, TlsState.Use use) {
        if (use != null) {
            family.addMetric(List.of(name), use.expiresAtSeconds() - epochMillis.getAsLong() / 1_000.0);
        }
    }
}
