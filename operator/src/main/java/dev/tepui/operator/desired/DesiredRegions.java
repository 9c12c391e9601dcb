package dev.tepui.operator.desired;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableReplica;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the replica regions of a Table. A GlobalTable specifies them for a Table that does not specify its own.
 */
public final class DesiredRegions {
    private static final ObjectMapper JSON = new ObjectMapper();

    private DesiredRegions() {}

    /**
     * Returns the Table's spec with the regions that a GlobalTable in its namespace specifies for it. They wait until a
     * migration has ended, because the pool would reject them, and the cutover with them.
     */
    public static TableSpec in(Table table, Stream<GlobalTable> all) {
        TableSpec own = table.getSpec();
        Optional<GlobalTable> wish =
                own.tableReplicas == null && own.migration == null ? of(own.tableName, all) : Optional.empty();
        return wish.map(global -> {
                    TableSpec with = JSON.convertValue(own, TableSpec.class);
                    with.tableReplicas = global.getSpec().replicationGroup.stream()
                            .map(region -> new TableReplica(region.regionName(), null, null, null, null))
                            .toList();
                    return with;
                })
                .orElse(own);
    }

    /** The GlobalTable that applies to a table. If there are several, the oldest wins. */
    public static Optional<GlobalTable> of(String tableName, Stream<GlobalTable> all) {
        return all.filter(global -> global.getMetadata().getDeletionTimestamp() == null)
                .filter(global -> tableName.equals(global.getSpec().globalTableName))
                .min(Comparator.comparing(
                                (GlobalTable global) -> global.getMetadata().getCreationTimestamp())
                        .thenComparing(global -> global.getMetadata().getName()));
    }
}
