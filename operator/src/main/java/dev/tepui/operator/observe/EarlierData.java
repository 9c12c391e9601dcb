package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.operator.naming.PoolNames;
import java.util.List;
import java.util.Optional;

/**
 * The evidence that a pool without a StoragePool has held data. Its Secrets and StatefulSets are no evidence: they hold
 * no items, and can remain after a user has deleted the volumes on purpose.
 *
 * @param tables the names of the Table resources whose status shows that their table has existed
 */
public record EarlierData(List<DataVolume> volumes, List<String> tables) {
    public static final EarlierData NONE = new EarlierData(List.of(), List.of());

    /** @param tables the Tables of the pool's namespace */
    public static EarlierData of(PoolNames pool, List<DataVolume> volumes, List<Table> tables) {
        return new EarlierData(
                volumes,
                tables.stream()
                        .filter(table -> TableObserver.poolOf(table).equals(pool))
                        .filter(table -> table.getStatus() != null && table.getStatus().tableID != null)
                        // A tool may have removed the annotation of a table in a shared pool.
                        .filter(table -> table.getStatus().pool == null
                                || !table.getStatus().pool.contains("/"))
                        .map(table -> table.getMetadata().getName())
                        .sorted()
                        .toList());
    }

    /** The last spec of the pool, if the operator had created it. */
    public Optional<StoragePoolSpec> spec() {
        return volumes.stream().findFirst().flatMap(DataVolume::pool).flatMap(PoolRecord::decodeSpec);
    }

    public boolean exists() {
        return !equals(NONE);
    }
}
