package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether a member reports that its disk is stalled or slow. */
final class DiskFaultFact {
    private DiskFaultFact() {}

    static Optional<Fact> of(ObservedPool observed) {
        List<NodeStatus> faulty = observed.statuses().stream()
                .filter(node -> node.disk() != null && node.disk().fault() != null)
                .toList();
        if (faulty.isEmpty()) {
            return Optional.empty();
        }
        boolean isStalled = faulty.stream().anyMatch(node -> node.disk().fault().equals("stalled"));
        String disks = faulty.stream()
                .map(node -> "The disk of " + node.node() + " is " + node.disk().fault() + ". ")
                .sorted()
                .collect(Collectors.joining());
        return Optional.of(Fact.isTrue(
                ConditionType.STORAGE_UNRESPONSIVE,
                isStalled ? ConditionReason.DISK_STALLED : ConditionReason.DISK_SLOW,
                disks + "Members with faster disks take over if they have quorum. Check the volume and its node."));
    }
}
