package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Computes the condition that reports whether the members can reach the pool's object store. */
final class ObjectStoreFact {
    private ObjectStoreFact() {}

    /** Empty if the pool has no object store, or no member reports on it. */
    static Optional<Fact> of(ObservedPool observed) {
        List<NodeStatus> reporting = observed.statuses().stream()
                .filter(node -> node.objectStore() != null && node.objectStore().configured())
                .sorted(Comparator.comparing(NodeStatus::node))
                .toList();
        if (observed.pool().getSpec().getObjectStore() == null || reporting.isEmpty()) {
            return Optional.empty();
        }
        List<NodeStatus> failing = reporting.stream()
                .filter(node -> node.objectStore().failure() != null)
                .toList();
        if (failing.isEmpty() && reporting.size() < observed.statuses().size()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.OBJECT_STORE_REACHABLE,
                    ConditionReason.UPDATING,
                    "Some members have not been restarted with the object store yet."));
        }
        if (failing.isEmpty()) {
            return Optional.of(Fact.isTrue(
                    ConditionType.OBJECT_STORE_REACHABLE,
                    ConditionReason.REACHABLE,
                    "All members can reach the object store."));
        }
        return Optional.of(Fact.isFalse(
                ConditionType.OBJECT_STORE_REACHABLE,
                ConditionReason.OBJECT_STORE_FAILING,
                "Backups cannot be written by "
                        + String.join(
                                ", ", failing.stream().map(NodeStatus::node).toList())
                        + ": " + failing.getFirst().objectStore().failure()));
    }
}
