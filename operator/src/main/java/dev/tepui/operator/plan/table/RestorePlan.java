package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.InPlaceRestoreState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;

/** The plan for {@code spec.restoreInPlace}. The pool performs the restore; the operator only starts and cancels it. */
public sealed interface RestorePlan {

    /** Send no request to the pool. */
    record None() implements RestorePlan {}

    /** Start the restore. The pool ignores a retry, and restarts the restore if the source has changed. */
    record Begin(PoolAccess access, String tableName, String tableId, ObjectNode source) implements RestorePlan {}

    /** Cancel a staged restore that the spec no longer asks for. */
    record Cancel(PoolAccess access, String tableName) implements RestorePlan {}

    static RestorePlan of(ObservedTable observed) {
        if (!(observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState>(TableState state))
                || !observed.uid().equals(state.resource())
                || !state.isActive()) {
            return new None();
        }
        PoolAccess access = observed.access().orElseThrow();
        if (observed.origin().orElse(null) instanceof RestoreOrigin.Known(ObjectNode source)) {
            return new Begin(access, observed.tableName(), state.id(), source);
        }
        if (observed.origin().isPresent() && isSourceUnchanged(observed.table())) {
            return new None();
        }
        // A restore that another region has requested is cancelled there.
        InPlaceRestoreState.Staged staged = state.restoreInPlace().staged();
        return staged != null && staged.requestedFor().equals(state.id())
                ? new Cancel(access, observed.tableName())
                : new None();
    }

    /** A failed lookup of the source must not cancel its restore, but a changed source must, even if it is missing. */
    private static boolean isSourceUnchanged(Table table) {
        RestoreInPlaceStatus begun = table.getStatus() == null ? null : table.getStatus().restoreInPlace;
        return begun != null
                && new RestoreInPlace(begun.from(), begun.tableID()).equals(table.getSpec().restoreInPlace);
    }
}
