package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What the users of a pool may access with the members' credentials. It defaults to no migration source, and to the
 * pool's own folder.
 *
 * @param locations empty if the pool has no object store
 */
public record AllowedAccess(List<String> migrationSources, List<String> locations) {
    public static final String SOURCES_VARIABLE = "TEPUI_ALLOWED_MIGRATION_SOURCES";
    public static final String STORE_VARIABLE = "TEPUI_OBJECT_STORE";
    public static final String LOCATIONS_VARIABLE = STORE_VARIABLE + "_ALLOWED_LOCATIONS";
    public static final String EVERYTHING = "*";

    public static AllowedAccess of(StoragePool pool) {
        PoolObjectStore store = pool.getSpec().objectStore;
        return new AllowedAccess(
                Objects.requireNonNullElse(pool.getSpec().allowedMigrationSources, List.of()),
                store == null ? List.of() : ObjectStoreAccess.allowedLocations(store, PoolNames.of(pool)));
    }

    /** Includes the defaults, because members of earlier releases allow everything without the variables. */
    Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>();
        environment.put(SOURCES_VARIABLE, migrationSources.isEmpty() ? "none" : String.join(",", migrationSources));
        if (!locations.isEmpty()) {
            environment.put(LOCATIONS_VARIABLE, String.join(",", locations));
        }
        return environment;
    }
}
