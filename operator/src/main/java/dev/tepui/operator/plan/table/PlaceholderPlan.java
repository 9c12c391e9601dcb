package dev.tepui.operator.plan.table;

import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.RecoveryState.HeldTable;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The plan for a <i>placeholder</i>: a table that was created empty before its pool found a predecessor that had it.
 * Once the pool has removed a placeholder, {@link TableHold} applies as in a new pool. Pure.
 */
public sealed interface PlaceholderPlan {
    /** The table is no placeholder. */
    record None() implements PlaceholderPlan {}

    /** The pool has not reported whether it is one. */
    record Unknown() implements PlaceholderPlan {}

    /** End the hold, and keep the table. */
    record Skip(List<String> lostPools) implements PlaceholderPlan {}

    /**
     * Remove the table, unless it has items.
     *
     * @param ifWritten the plan for that case
     */
    record Remove(Keep ifWritten) implements PlaceholderPlan {}

    /** Let the table serve, and report the choices. */
    record Keep(ConditionReason reason, String message) implements PlaceholderPlan {}

    /**
     * @param recovery empty if the pool was not asked
     * @param wasWritten whether the table has ever been seen with items, which an application may have deleted since
     */
    static PlaceholderPlan of(
            ObservedTable observed, Optional<NodeResponse<RecoveryState>> recovery, boolean wasWritten) {
        if (!(observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState>(TableState table))) {
            return observed.inPool().orElse(null) instanceof NodeResponse.NotFound ? new None() : new Unknown();
        }
        if (recovery.isEmpty() || table.isDeleting() || !observed.uid().equals(table.resource())) {
            return new None();
        }
        if (!table.isActive() || !(recovery.get() instanceof NodeResponse.Ok<RecoveryState>(RecoveryState state))) {
            return new Unknown();
        }
        return state.heldTables().stream()
                .filter(held -> held.name().equals(observed.tableName()))
                .findFirst()
                .map(held -> of(observed, table, state, held, wasWritten))
                .orElseGet(None::new);
    }

    private static PlaceholderPlan of(
            ObservedTable observed, TableState table, RecoveryState state, HeldTable held, boolean wasWritten) {
        StoragePool pool = observed.pool().orElseThrow();
        RecoveryPolicy policy = RecoverySettings.policy(observed.table(), pool);
        if (policy == RecoveryPolicy.Skip) {
            return new Skip(RecoverySettings.lostPools(pool));
        }
        String source = held.backupArn() == null ? "backupARN: <a backup>" : "backupARN: " + held.backupArn();
        String inPlace = "set spec.restoreInPlace to {tableID: " + table.id() + ", from: {" + source + "}}.";
        Keep written = keep(
                ConditionReason.WRITTEN_BEFORE_RECOVERY,
                "It has been written to, so it is not restored automatically. To replace its items, " + inPlace);
        if (wasWritten || Objects.requireNonNullElse(table.itemCount(), 0L) > 0) {
            return written;
        }
        if (!state.isTakenOver()) {
            return keep(ConditionReason.CREATED_BEFORE_RECOVERY, TableHold.describeWait(state));
        }
        boolean canRestore = held.backupArn() != null
                && held.regions().isEmpty()
                && observed.table().getSpec().restoreInPlace == null;
        if (canRestore && policy == RecoveryPolicy.Restore) {
            return new Remove(written);
        }
        return keep(
                ConditionReason.CREATED_BEFORE_RECOVERY,
                "To restore them, "
                        + (canRestore
                                ? "annotate this Table with " + RecoverySettings.ANNOTATION + "=Restore."
                                : inPlace));
    }

    private static Keep keep(ConditionReason reason, String choice) {
        return new Keep(
                reason,
                "This table was created empty, and lacks the items that it had in a predecessor of the pool. " + choice
                        + " To keep it as it is, annotate this Table with " + RecoverySettings.ANNOTATION + "=Skip.");
    }
}
