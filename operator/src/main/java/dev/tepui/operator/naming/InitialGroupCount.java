package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;

/**
 * Computes the initial number of replication groups of a pool. The members split groups later if the pool needs more.
 */
public final class InitialGroupCount {
    /** One group's leader cannot use more CPUs than this for writes. */
    private static final int CPUS_PER_GROUP = 4;

    /** One leader for each of three zones. The members split groups further if the load requires it. */
    private static final int PER_CELL_MAX = 3;

    /** The same maximum as for {@code spec.replicationGroups}. */
    private static final int GROUPS_MAX = 256;

    private InitialGroupCount() {}

    /**
     * The number that is passed to the members. Once the pool's ID is in its status, it never changes, regardless of
     * the spec, because a change would restart the members.
     */
    public static int of(StoragePool pool) {
        StoragePoolStatus status = pool.getStatus();
        boolean settled = status != null && status.poolID != null;
        if (settled && status.initialReplicationGroups != null) {
            return status.initialReplicationGroups;
        }
        if (pool.getSpec().replicationGroups != null) {
            return pool.getSpec().replicationGroups;
        }
        // Older operators did not record the initial number, but under them the number never changed.
        return settled && status.replicationGroups != null
                ? status.replicationGroups
                : Math.min(GROUPS_MAX, perCell(pool) * Member.cells(pool));
    }

    /** One group is the cheapest, because its writes share their messages and fsyncs. */
    private static int perCell(StoragePool pool) {
        return Optional.ofNullable(pool.getSpec().resources)
                .map(ResourceRequirements::getLimits)
                .map(limits -> limits.get("cpu"))
                .map(Quantity::getNumericalAmount)
                .map(cpus -> Math.clamp(cpus.longValue() / CPUS_PER_GROUP, 1, PER_CELL_MAX))
                .orElse(1);
    }
}
