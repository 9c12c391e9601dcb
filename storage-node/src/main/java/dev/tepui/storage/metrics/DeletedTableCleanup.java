package dev.tepui.storage.metrics;

import dev.tepui.storage.model.catalogue.Catalogue;
import java.util.Set;
import java.util.function.Consumer;

/** Decides when the metrics of deleted tables are removed, which examines every table. Used by one thread. */
public final class DeletedTableCleanup {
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
