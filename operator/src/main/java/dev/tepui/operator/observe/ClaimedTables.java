package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.TableNames;
import dev.tepui.operator.naming.Tenancy;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Maps a table of a pool to its Table resource, because RBAC roles name resources while clients name tables. It reads
 * the Table cache, and returns no results until the cache is set.
 */
public final class ClaimedTables {
    private static final String BY_TABLE = "by-table";

    private volatile Optional<IndexerResourceCache<Table>> tables = Optional.empty();

    /** Called once, by the reconciler that owns the informer, before that starts. */
    public void readFrom(IndexerResourceCache<Table> cache) {
        cache.addIndexer(BY_TABLE, table -> List.of(key(Tenancy.of(table), table.getSpec().tableName)));
        tables = Optional.of(cache);
    }

    /**
     * The name of the resource that owns the table, or the name that its resource would get if an SDK created it now.
     * It is never the name of another table's resource.
     *
     * @return empty until the cache is set
     */
    public Optional<String> resourceOf(Tenancy tenancy, String tableName) {
        return tables.map(cache -> cache.byIndex(BY_TABLE, key(tenancy, tableName)).stream()
                .min(Comparator.comparing((Table table) -> !hasTable(table))
                        .thenComparing(table -> table.getMetadata().getCreationTimestamp()))
                .map(table -> table.getMetadata().getName())
                .orElseGet(() -> freeName(cache, tenancy.namespace(), tableName)));
    }

    /** Whether a resource names the table; false until the cache is set. */
    public boolean isClaimed(Tenancy tenancy, String tableName) {
        return tables.filter(cache ->
                        !cache.byIndex(BY_TABLE, key(tenancy, tableName)).isEmpty())
                .isPresent();
    }

    /** The resource of a table in any pool of the namespace; empty if there is none, or until the cache is set. */
    public Optional<Table> find(String namespace, String tableName) {
        return tables.flatMap(cache -> cache.list(namespace, table -> tableName.equals(table.getSpec().tableName))
                .min(Comparator.comparing((Table table) -> !hasTable(table))
                        .thenComparing(table -> table.getMetadata().getCreationTimestamp())));
    }

    /** Other resources that claim the same table are only waiting for it. */
    private static boolean hasTable(Table table) {
        return table.getStatus() != null && table.getStatus().tableID != null;
    }

    private static String freeName(IndexerResourceCache<Table> cache, String namespace, String tableName) {
        String plain = TableNames.resourceName(tableName);
        boolean isTaken = cache.get(new ResourceID(plain, namespace)).isPresent();
        return isTaken ? TableNames.resourceNameWithHash(tableName) : plain;
    }

    private static String key(Tenancy tenancy, String tableName) {
        return tenancy.namespace() + "/" + tenancy.poolName() + "/" + tableName;
    }
}
