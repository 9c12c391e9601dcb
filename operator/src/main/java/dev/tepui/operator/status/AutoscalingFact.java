package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.DesiredCells;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/** Computes the condition that reports whether a pool's cell count is autoscaled, and why it last changed. */
final class AutoscalingFact {
    private AutoscalingFact() {}

    /**
     * Empty if the spec does not enable autoscaling.
     *
     * @param scaled the cell count that has just been written; empty if it is unchanged
     * @param before the previous conditions
     */
    static Optional<Fact> of(ObservedPool observed, Optional<DesiredCells> scaled, List<Condition> before) {
        StoragePool pool = observed.pool();
        if (pool.getSpec().getAutoscaling() == null) {
            return Optional.empty();
        }
        Optional<String> editor = DesiredCells.scaledBy(pool);
        if (editor.isPresent()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.AUTOSCALING,
                    ConditionReason.CELLS_APPLIED,
                    "spec.cells was set by " + editor.get() + ". To resume autoscaling, annotate this StoragePool with "
                            + Annotations.AUTOSCALE_FROM + "=" + pool.getSpec().getCells() + "."));
        }
        Optional<String> owner = DesiredCells.appliedBy(pool);
        if (owner.isPresent()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.AUTOSCALING,
                    ConditionReason.CELLS_APPLIED,
                    "spec.cells is applied by " + owner.get()
                            + ". Remove it from the manifest so that autoscaling can change it."));
        }
        return Optional.of(scaled.map(cells -> changed(pool, cells)).orElseGet(() -> unchanged(observed, before)));
    }

    /** The fact that reports a new cell count. */
    static Fact changed(StoragePool pool, DesiredCells scaled) {
        int cells = pool.getSpec().getCells();
        return Fact.isTrue(
                ConditionType.AUTOSCALING,
                scaled.cells() > cells ? ConditionReason.SCALED_OUT : ConditionReason.SCALED_IN,
                "Autoscaling changed the number of cells from " + cells + " to " + scaled.cells() + ": "
                        + scaled.reason() + ".");
    }

    private static Fact unchanged(ObservedPool observed, List<Condition> before) {
        List<NodeStatus> members = observed.statuses();
        if (!members.isEmpty() && members.stream().allMatch(member -> member.load() == null)) {
            return Fact.isUnknown(
                    ConditionType.AUTOSCALING,
                    ConditionReason.LOAD_UNKNOWN,
                    "The members do not report their load: they have just started, or run an older release.");
        }
        return Conditions.factOf(before, ConditionType.AUTOSCALING)
                .filter(fact -> fact.truth() == Fact.Truth.TRUE)
                .orElseGet(() -> Fact.isTrue(
                        ConditionType.AUTOSCALING,
                        ConditionReason.FOLLOWING_LOAD,
                        "The number of cells follows the load."));
    }
}
