package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.NodeStatus.IndexMemory;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Whether the index and filter blocks of a member's store exceed its block cache. */
final class MemoryLowFact {
    /** Compactions change their size by a few percent, which must not make the condition flap. */
    private static final double CLEARED_SHARE = 0.9;

    /** The advice leaves room for growth, like the memory that members report as needed. */
    private static final double ADVISED_SHARE = 0.8;

    private MemoryLowFact() {}

    static Optional<Fact> of(ObservedPool observed, List<Condition> before) {
        double shareMax = Conditions.isTrue(before, ConditionType.MEMORY_LOW) ? CLEARED_SHARE : 1;
        List<NodeStatus> low = observed.statuses().stream()
                .filter(node -> node.indexMemory() != null && share(node.indexMemory()) > shareMax)
                .toList();
        return low.stream()
                .map(NodeStatus::indexMemory)
                .max(Comparator.comparingDouble(MemoryLowFact::share))
                .map(worst -> Fact.isTrue(
                        ConditionType.MEMORY_LOW,
                        ConditionReason.BLOCK_CACHE_TOO_SMALL,
                        "The index and filter blocks of "
                                + NameList.of(low.stream()
                                        .map(NodeStatus::node)
                                        .sorted()
                                        .toList())
                                + " do not fit the block cache, so reading an item takes several disk reads. Set the"
                                + " memory in spec.resources to " + Math.ceilDiv(worst.neededMemoryBytes(), 1L << 30)
                                + "Gi, or spec.cells to "
                                + (int) Math.ceil(Member.cells(observed.pool()) * share(worst) / ADVISED_SHARE) + "."));
    }

    private static double share(IndexMemory memory) {
        return (double) memory.bytes() / memory.capacityBytes();
    }
}
