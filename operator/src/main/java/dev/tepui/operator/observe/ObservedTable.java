package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.util.Map;
import java.util.Optional;

/**
 * The observed state of a Table at the start of a reconciliation.
 *
 * @param poolNames the pool that the Table refers to, explicitly or by default
 * @param pool that pool, if it exists
 * @param access the connection details of the pool's members; empty if the pool does not exist or has no token yet
 * @param inPool the table state that the pool reports; empty if the pool was not queried because it has no supported
 *     version or the deletion is cascading
 * @param conflicts other Table resources that claim the same table
 * @param cascading whether the Table is being deleted with its namespace or its CRD
 * @param earlierData what an earlier pool has left; read only if the default pool is missing
 * @param topology the zones and nodes that can host a pool; read only if a default pool must be created
 * @param origin the source of a missing table's items, or of its restore in place; empty if the pool needs none
 * @param secretProblems why members do not receive a Secret that the Table references, by the name of the Secret
 */
public record ObservedTable(
        Table table,
        PoolNames poolNames,
        Optional<StoragePool> pool,
        Optional<PoolAccess> access,
        Optional<NodeResponse<TableState>> inPool,
        ConflictingTables conflicts,
        boolean cascading,
        EarlierData earlierData,
        ClusterTopology topology,
        Optional<RestoreOrigin> origin,
        Map<String, String> secretProblems) {

    public String uid() {
        return table.getMetadata().getUid();
    }

    /** The table in the pool; empty if it is missing, or the pool has not reported it. */
    public Optional<TableState> state() {
        return inPool.flatMap(NodeResponse::result);
    }

    /**
     * Whether a Ready pool did not respond and has no pending change for the table. This happens while a member
     * transfers leadership. If it persists, the pool's own status reports it.
     */
    public boolean isPoolBrieflyUnreachable() {
        boolean serves = pool.filter(found -> ResourceStatus.isTrue(found.getStatus(), ConditionType.READY))
                .isPresent();
        Long seen = table.getStatus() == null ? null : table.getStatus().observedGeneration;
        return serves
                && table.getMetadata().getGeneration().equals(seen)
                && inPool.filter(NodeResponse.Unreachable.class::isInstance).isPresent();
    }

    /** Returns a copy with a different restore origin. */
    public ObservedTable with(Optional<RestoreOrigin> other) {
        return new ObservedTable(
                table,
                poolNames,
                pool,
                access,
                inPool,
                conflicts,
                cascading,
                earlierData,
                topology,
                other,
                secretProblems);
    }

    /** Returns a copy with the problems of its Secrets. */
    public ObservedTable withSecretProblems(Map<String, String> problems) {
        return new ObservedTable(
                table, poolNames, pool, access, inPool, conflicts, cascading, earlierData, topology, origin, problems);
    }

    public String tableName() {
        return table.getSpec().tableName;
    }
}
