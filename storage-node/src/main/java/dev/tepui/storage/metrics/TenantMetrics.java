package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.pool.request.protection.TenantSizes;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Exports the quotas of the active tenants and their usage, on the catalogue's leader. */
public final class TenantMetrics extends Collector {
    private final Supplier<Catalogue> catalogue;
    private final BooleanSupplier leadsCatalogue;
    private final TenantSizes sizes;

    /** Creates the collector; the caller registers it. */
    public TenantMetrics(Supplier<Catalogue> catalogue, BooleanSupplier leadsCatalogue, TenantSizes sizes) {
        this.catalogue = catalogue;
        this.leadsCatalogue = leadsCatalogue;
        this.sizes = sizes;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        GaugeMetricFamily quotas = family(Metric.TENANT_QUOTA);
        GaugeMetricFamily usage = family(Metric.TENANT_USAGE);
        Catalogue known = catalogue.get();
        for (Tenant tenant : leadsCatalogue.getAsBoolean() ? known.tenants().all() : List.<Tenant>of()) {
            if (tenant.isActive()) {
                Tenant.Limits limits = tenant.limits();
                Map<String, Long> byResource = new TreeMap<>(Map.of(
                        "tables",
                        limits.tables(),
                        "storage_bytes",
                        limits.bytes(),
                        "read_units",
                        limits.reads(),
                        "write_units",
                        limits.writes()));
                byResource.values().removeIf(limit -> limit == 0);
                byResource.forEach((resource, limit) -> quotas.addMetric(List.of(tenant.namespace(), resource), limit));
                usage.addMetric(
                        List.of(tenant.namespace(), "tables"),
                        known.tablesOf(tenant.account()).size());
                long bytes = sizes.recent(tenant.account())
                        .toCompletableFuture()
                        .getNow(sizes.last(tenant.account()))
                        .bytes();
                usage.addMetric(List.of(tenant.namespace(), "storage_bytes"), bytes);
            }
        }
        return List.of(quotas, usage);
    }

    private static GaugeMetricFamily family(Metric metric) {
        return new GaugeMetricFamily(metric.id(), metric.help(), List.of(metric.labels()));
    }
}
