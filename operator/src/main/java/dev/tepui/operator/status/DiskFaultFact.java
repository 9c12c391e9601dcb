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
        boolean isStalled = faulty.stream().anyMatch(DiskFaultFact::isStalled);
        String disks = faulty.stream()
                .map(node -> "The disk of " + node.node() + " is " + node.disk().fault() + ". ")
                .sorted()
                .collect(Collectors.joining());
        return Optional.of(Fact.isTrue(
                ConditionType.STORAGE_UNRESPONSIVE,
                isStalled ? ConditionReason.DISK_STALLED : ConditionReason.DISK_SLOW,
                disks + "Members with faster disks take over if they have quorum. Check the volume and its node."));
    }

    /** Returns the Ready condition if a group needs a stalled disk for its quorum. It keeps its leader meanwhile. */
    static Optional<Fact> notReady(ObservedPool observed) {
        List<NodeStatus> nodes = observed.statuses();
        List<NodeStatus> stalled =
                nodes.stream().filter(DiskFaultFact::isStalled).toList();
        return nodes.stream()
                .flatMap(node -> node.groups().stream())
                .filter(group -> group.isLeader() && voters(stalled, group) > 0)
                .filter(group -> 2 * (voters(nodes, group) - voters(stalled, group))
                        <= group.peers().size())
                .findFirst()
                .map(group -> new Fact(
                        ConditionType.READY,
                        // A member that does not respond to the operator may still complete the quorum.
                        2 * voters(stalled, group) >= group.peers().size() ? Fact.Truth.FALSE : Fact.Truth.UNKNOWN,
                        ConditionReason.MEMBERS_NOT_READY,
                        "Too few members report a working disk for a quorum. The disk is stalled on "
                                + stalled.stream()
                                        .map(NodeStatus::node)
                                        .sorted()
                                        .collect(Collectors.joining(", "))
                                + "."));
    }

    private static long voters(List<NodeStatus> nodes, NodeStatus.Group group) {
        return nodes.stream()
                .flatMap(node -> node.groups().stream())
                .filter(replica -> replica.group() == group.group() && !"LEARNER".equals(replica.role()))
                .count();
    }

    static boolean isStalled(NodeStatus node) {
        return node.disk() != null && "stalled".equals(node.disk().fault());
    }
}
