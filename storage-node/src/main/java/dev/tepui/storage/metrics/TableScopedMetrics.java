package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import io.prometheus.client.CollectorRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The counters that have a series for each table, and the removal of the series of deleted tables. */
public final class TableScopedMetrics {
    private final CollectorRegistry registry;
    private final List<Consumer<Set<String>>> cleanups = new ArrayList<>();
    private final TableMetrics tables;
    private final RequestMetrics requests;
    private final DeliveryMetrics deliveries;
    private final DeletedTableCleanup cleanup = new DeletedTableCleanup();

    public TableScopedMetrics(CollectorRegistry registry, LongSupplier epochMillis) {
        this.registry = registry;
        tables = new TableMetrics(registry);
        requests = new RequestMetrics(registry, tables);
        deliveries = new DeliveryMetrics(registry, epochMillis);
    }

    public TableMetrics tables() {
        return tables;
    }

    public CollectorRegistry registry() {
        return registry;
    }

    /** Adds a feature's removal of series, which receives the names of the existing tables. Call before the start. */
    public void onCleanup(Consumer<Set<String>> retainTables) {
        cleanups.add(retainTables);
    }

    public RequestMetrics requests() {
        return requests;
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
        cleanups.forEach(cleanup -> cleanup.accept(existing));
    }

    /** Decides when the metrics of deleted tables are removed, which examines every table. Used by one thread. */
    private static final class DeletedTableCleanup {
        /** A request that ends after its table has been deleted adds its metrics again. */
        private static final long PERIOD_MILLIS = 5_000;

        private Catalogue examined;
        private long examinedAtMillis;

        /** Passes the names of the existing tables to {@code retain} if that is due. */
        public void poll(Catalogue catalogue, long nowMillis, Consumer<Set<String>> retain) {
            if (catalogue != examined || nowMillis - examinedAtMillis >= PERIOD_MILLIS) {
                examined = catalogue;
                examinedAtMillis = nowMillis;
                retain.accept(catalogue.tables().keySet());
            }
        }
    }
}
