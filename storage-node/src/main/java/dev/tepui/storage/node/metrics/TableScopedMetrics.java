package dev.tepui.storage.node.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import io.prometheus.client.CollectorRegistry;
import java.util.Set;
import java.util.function.LongSupplier;

/** The counters that have a series for each table, and the removal of the series of deleted tables. */
public final class TableScopedMetrics {
    private final TableMetrics tables;
    private final ArchiveMetrics archives;
    private final RequestMetrics requests;
    private final RegionMetrics regions;
    private final DeliveryMetrics deliveries;
    private final DeletedTableCleanup cleanup = new DeletedTableCleanup();

    public TableScopedMetrics(CollectorRegistry registry, LongSupplier epochMillis) {
        tables = new TableMetrics(registry);
        archives = new ArchiveMetrics(registry);
        requests = new RequestMetrics(registry, tables);
        regions = new RegionMetrics(registry);
        deliveries = new DeliveryMetrics(registry, epochMillis);
    }

    public TableMetrics tables() {
        return tables;
    }

    public ArchiveMetrics archives() {
        return archives;
    }

    public RequestMetrics requests() {
        return requests;
    }

    public RegionMetrics regions() {
        return regions;
    }

    public DeliveryMetrics deliveries() {
        return deliveries;
    }

    /** Removes the series of deleted tables, and the histograms of idle ones, if that is due. Called by one thread. */
    public void removeDeletedTables(Catalogue catalogue, long nowMillis) {
        requests.latencies().removeIdle(nowMillis);
        cleanup.poll(catalogue, nowMillis, this::retainTables);
    }

    private void retainTables(Set<String> existing) {
        requests.retainTables(existing);
        tables.retainTables(existing);
        deliveries.retainTables(existing);
        archives.retainTables(existing);
        regions.retainTables(existing);
    }
}
