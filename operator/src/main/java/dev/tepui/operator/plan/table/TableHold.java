package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.RecoveryState.HeldTable;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableReplica;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides where the items of a missing table come from if the table may have existed before.
 *
 * @param observed its pool exists
 * @param spec with the regions that a GlobalTable adds
 */
public record TableHold(ObservedTable observed, TableSpec spec) {
    private static final String SKIP = "annotate this Table with " + RecoverySettings.ANNOTATION + "=Skip";
    private static final String START_EMPTY = "To start empty, " + SKIP + ".";
    private static final String CHOOSE =
            "To restore a backup or a point in time of your choice, set spec.restoreFrom and " + SKIP
                    + ". The annotation alone starts the table empty.";

    /** The origin that replaces the observed one; empty if the table is created without items. */
    public Optional<RestoreOrigin> origin(NodeResponse<RecoveryState> response) {
        return switch (response) {
            case NodeResponse.Ok<RecoveryState>(RecoveryState state) -> origin(state);
            // Pools without an object store hold nothing back.
            case NodeResponse.NotFound<RecoveryState> none -> originByStatus();
            default ->
                waiting(
                        ConditionReason.POOL_UNREACHABLE,
                        TablePlan.unreachable(observed.poolNames()).message());
        };
    }

    private Optional<RestoreOrigin> origin(RecoveryState state) {
        Optional<HeldTable> held = state.heldTables().stream()
                .filter(table -> table.name().equals(spec.tableName))
                .findFirst();
        if (state.searched() && held.isEmpty()) {
            return originByStatus();
        }
        RecoveryPolicy policy = RecoverySettings.policy(observed.table(), pool());
        if (policy == RecoveryPolicy.Skip) {
            return observed.origin()
                    .or(() -> Optional.of(new RestoreOrigin.Known(
                            JsonNodeFactory.instance.objectNode().put("empty", true))));
        }
        if (held.filter(this::isFilledByPeer).isPresent()) {
            return Optional.empty();
        }
        return state.isTakenOver()
                ? origin(held.orElseThrow(), policy)
                : waiting(reason(state), describeWait(state) + (isRoutineSearch(state) ? "" : " " + START_EMPTY));
    }

    private Optional<RestoreOrigin> origin(HeldTable held, RecoveryPolicy policy) {
        if (isRequestedBySdk()) {
            return observed.origin();
        }
        if (hasPeerIn(held.regions())) {
            return held(
                    held.peer() == null
                            ? "It is a global table, and is filled as soon as one of the regions "
                                    + String.join(", ", held.regions())
                                    + " is reachable and serves it. If all regions are lost, restore it"
                                    + " in one of them. "
                                    + CHOOSE
                            : "Region " + held.peer() + " serves it. To fill it from there, name that region in"
                                    + " spec.tableReplicas or in a GlobalTable.");
        }
        if (held.backupArn() == null) {
            return held("No recovery point can be chosen automatically: the table had no backup, or the pool cannot"
                    + " determine which backups are its own. "
                    + CHOOSE);
        }
        return policy == RecoveryPolicy.Restore || asksForLatest()
                ? Optional.of(new RestoreOrigin.Known(
                        JsonNodeFactory.instance.objectNode().put("backupArn", held.backupArn())))
                : held("To restore its latest recovery point, "
                        + Instant.ofEpochSecond(held.time().longValue())
                        + ", set spec.objectStore.recovery.policy of the StoragePool to Restore, or"
                        + " annotate this Table with "
                        + RecoverySettings.ANNOTATION + "=Restore. " + CHOOSE);
    }

    /** The pool knows of no earlier table, but the Table's own status may. */
    private Optional<RestoreOrigin> originByStatus() {
        return !mayHaveLostItems()
                        || hasReplicaInPeer()
                        || RecoverySettings.policy(observed.table(), pool()) == RecoveryPolicy.Skip
                ? observed.origin()
                : waiting(
                        ConditionReason.HELD_FOR_RECOVERY,
                        "This table existed before, and the pool no longer has it, so it is not created empty. Check"
                                + " that the StoragePool has the earlier volumes or object store. " + CHOOSE);
    }

    /**
     * The item count lags, so any table that has existed may have had items. The exception is a table that disappears
     * from its pool because its restore has failed, and that restore is retried.
     */
    private boolean mayHaveLostItems() {
        TableStatus status = observed.table().getStatus();
        if (status == null) {
            return false;
        }
        boolean wasInAnotherPool = status.poolID != null && !status.poolID.equals(pool().getStatus().poolID);
        boolean wasRestored =
                status.restoreSummary != null && Boolean.FALSE.equals(status.restoreSummary.restoreInProgress());
        return wasInAnotherPool
                || wasRestored
                || status.tableID != null && observed.origin().isEmpty();
    }

    /** Such a table serves only after the other regions have sent their items. */
    private boolean hasReplicaInPeer() {
        return spec.tableReplicas != null
                && hasPeerIn(spec.tableReplicas.stream()
                        .map(TableReplica::regionName)
                        .toList());
    }

    /** Why a pool that has not taken over its predecessors' backups holds tables back. */
    public static ConditionReason reason(RecoveryState state) {
        return state.searched() && state.problem() == null
                ? ConditionReason.PREDECESSOR_ACTIVE
                : ConditionReason.SEARCHING_FOR_PREDECESSOR;
    }

    /** Every new pool with an object store searches it, so that alone calls for no decision. */
    private static boolean isRoutineSearch(RecoveryState state) {
        return !state.searched() && state.problem() == null;
    }

    /** The message that belongs to {@link #reason}. */
    public static String describeWait(RecoveryState state) {
        if (reason(state) == ConditionReason.PREDECESSOR_ACTIVE) {
            return "The object store has the archives of an earlier pool (" + String.join(", ", state.predecessors())
                    + "), which may still be serving. Its backups are taken over when it has missed two heartbeats. To"
                    + " declare it dead now, add its ID to spec.objectStore.recovery.lostPools of the StoragePool.";
        }
        return "The new pool is checking its object store for tables to recover"
                + (state.problem() == null
                        ? ". If this lasts, check the pool's condition ObjectStoreReachable."
                        : ": " + state.problem() + ".");
    }

    private boolean isFilledByPeer(HeldTable held) {
        return spec.tableReplicas != null
                && spec.tableReplicas.stream()
                        .anyMatch(replica -> replica.regionName().equals(held.peer()));
    }

    /** A restore or import that a client has requested from this pool, rather than from its predecessor. */
    private boolean isRequestedBySdk() {
        Table table = observed.table();
        return spec.restoreFrom != null
                && Labels.isManagedByOperator(table)
                && (table.getStatus() == null || table.getStatus().tableID == null);
    }

    /** Any other {@code restoreFrom} may be left from the table's first creation, and would bring back stale items. */
    private boolean asksForLatest() {
        RestoreSource source = spec.restoreFrom;
        return source != null
                && source.namespace() == null
                && spec.tableName.equals(source.tableName())
                && source.time() == null;
    }

    private StoragePool pool() {
        return observed.pool().orElseThrow();
    }

    private static Optional<RestoreOrigin> held(String choices) {
        return waiting(
                ConditionReason.HELD_FOR_RECOVERY,
                "A predecessor of the pool had this table, so it is not created empty. " + choices);
    }

    private static Optional<RestoreOrigin> waiting(ConditionReason reason, String message) {
        return Optional.of(new RestoreOrigin.Unknown(reason, message));
    }

    /** Whether a peer of the pool is in one of these regions, and so may have the newest items. */
    private boolean hasPeerIn(List<String> regions) {
        return PoolPeer.areWanted(pool())
                && PoolPeer.others(pool()).stream().anyMatch(other -> regions.contains(other.region()));
    }
}
