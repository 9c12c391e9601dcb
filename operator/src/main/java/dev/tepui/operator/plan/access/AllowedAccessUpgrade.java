package dev.tepui.operator.plan.access;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.AllowedAccess;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the sources and locations that a pool uses when it is upgraded from a release that allowed all by default.
 * Pure.
 *
 * <p>The members' ConfigMap identifies such a pool, because this release also writes the defaults into it. A field that
 * a user removes later therefore gets its default.
 */
public final class AllowedAccessUpgrade {
    /** The limit of {@code spec.allowedMigrationSources}. */
    private static final int SOURCES_MAX = 100;

    private AllowedAccessUpgrade() {}

    /**
     * The merge patch for the pool's spec; empty if it needs none.
     *
     * @param configMaps the ConfigMaps that pools of this name own
     * @param tables the Tables of the pool's own namespace
     */
    public static Optional<ObjectNode> specPatch(
            StoragePool pool, List<ConfigMap> configMaps, Supplier<List<Table>> tables) {
        Optional<ConfigMap> members = configMaps.stream()
                .filter(map ->
                        map.getMetadata().getName().equals(PoolNames.of(pool).nodeConfiguration()))
                .filter(map -> map.hasOwnerReferenceFor(pool))
                .findFirst();
        if (members.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        Map<String, String> environment = members.get().getData();
        if (pool.getSpec().allowedMigrationSources == null
                && !environment.containsKey(AllowedAccess.SOURCES_VARIABLE)) {
            sourcesOf(tables.get())
                    .forEach(source ->
                            patch.withArrayProperty("allowedMigrationSources").add(source));
        }
        PoolObjectStore store = pool.getSpec().objectStore;
        if (store != null
                && store.allowedLocations() == null
                && environment.containsKey(AllowedAccess.STORE_VARIABLE)
                && !environment.containsKey(AllowedAccess.LOCATIONS_VARIABLE)) {
            // Clients name their locations only in requests, such as that of a monthly export.
            patch.putObject("objectStore").putArray("allowedLocations").add(AllowedAccess.EVERYTHING);
        }
        return Optional.of(patch).filter(fields -> !fields.isEmpty());
    }

    /** The sources of the migrations that use the members' identity, or their regions if they are too many. */
    private static List<String> sourcesOf(List<Table> tables) {
        List<String> sources = patterns(tables, MigrationSource::tableName);
        return sources.size() <= SOURCES_MAX ? sources : patterns(tables, source -> AllowedAccess.EVERYTHING);
    }

    private static List<String> patterns(List<Table> tables, Function<MigrationSource, String> name) {
        return tables.stream()
                .map(table -> table.getSpec().migration)
                .filter(Objects::nonNull)
                .map(Migration::source)
                .filter(source -> source.credentialsSecretName() == null)
                .map(source -> source.region() + "/" + name.apply(source))
                .distinct()
                .sorted()
                .toList();
    }
}
