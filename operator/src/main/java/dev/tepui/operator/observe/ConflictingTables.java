package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Optional;

/**
 * The other Table resources that claim the same table in the same pool. Renaming a resource in Git briefly involves two
 * resources: some tools create the new one first, others delete the old one first.
 *
 * @param owner the resource that owns the table; empty if there is none, or if it is being deleted
 * @param heir a resource that adopts the table when this one is deleted; empty if there is none
 * @param renamePossible whether this resource was created or deleted so recently that the other half of a rename may
 *     follow
 */
public record ConflictingTables(Optional<String> owner, Optional<String> heir, boolean renamePossible) {
    /** @param tables all Tables in the namespace, or none if this resource owns the table and is not being deleted */
    public static ConflictingTables of(Table table, List<Table> tables, Optional<String> ownerUid, boolean mayCome) {
        PoolNames pool = TableObserver.poolOf(table);
        List<ObjectMeta> others = tables.stream()
                .filter(other -> other.getMetadata().getDeletionTimestamp() == null)
                .filter(other -> other.getSpec().tableName.equals(table.getSpec().tableName))
                .filter(other -> TableObserver.poolOf(other).equals(pool))
                .map(Table::getMetadata)
                .filter(other -> !other.getUid().equals(table.getMetadata().getUid()))
                .toList();
        return new ConflictingTables(
                others.stream()
                        .filter(other -> ownerUid.equals(Optional.of(other.getUid())))
                        .map(ObjectMeta::getName)
                        .findFirst(),
                others.stream().map(ObjectMeta::getName).sorted().findFirst(),
                mayCome);
    }
}
