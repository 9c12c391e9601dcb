package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.NodeStatus.IndexMemory;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.MemberRoom;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions about the volumes, disks and memory of a pool's members. */
final class ResourceFacts {
    private static final String OTHER_DATA = " Other data fills the disks of ";
    /** Compactions change their size by a few percent, which must not make the condition flap. */
    private static final double CLEARED_SHARE = 0.9;

    /** The advice leaves room for growth, like the memory that members report as needed. */
    private static final double ADVISED_SHARE = 0.8;

    private ResourceFacts() {}

    /**
     * Whether a volume is almost full, and whose data fills it. A member exits when its volume is full, so an
     * unreachable member keeps what was reported about it before.
     */
    static Optional<Fact> storageLow(ObservedPool observed, List<Condition> before) {
        String previous = Conditions.find(before, ConditionType.STORAGE_LOW)
                .map(Condition::getMessage)
                .orElse("");
        List<String> low = Stream.concat(observed.lowOnStorage().stream(), unreachableIn(previous, observed))
                .sorted()
                .toList();
        List<String> crowded = Stream.concat(
                        observed.statuses().stream()
                                .filter(member -> new MemberRoom(observed, member).hasMostlyOtherData())
                                .map(NodeStatus::node),
                        Stream.of(previous.split(OTHER_DATA)).skip(1).flatMap(rest -> unreachableIn(rest, observed)))
                .filter(low::contains)
                .sorted()
                .toList();
        return low.isEmpty()
                ? Optional.empty()
                : Optional.of(Fact.isTrue(
                        ConditionType.STORAGE_LOW, ConditionReason.VOLUMES_ALMOST_FULL, message(low, crowded)));
    }

    private static Stream<String> unreachableIn(String text, ObservedPool observed) {
        return observed.unreachableMembers().stream().filter(List.of(text.split("[, ]+"))::contains);
    }

    private static String message(List<String> low, List<String> crowded) {
        return "The volumes of " + String.join(", ", low)
                + " are almost full. A replication group without free space on a majority of its members rejects new"
                + " data."
                + (crowded.size() < low.size() ? " Increase spec.storage.size or delete items." : "")
                + (crowded.isEmpty()
                        ? ""
                        : OTHER_DATA + String.join(", ", crowded)
                                + ", so larger PVCs would not help. Free space on those disks.");
    }

    /** Whether the index and filter blocks of a member's store exceed its block cache. */
    static Optional<Fact> memoryLow(ObservedPool observed, List<Condition> before) {
        double shareMax = Conditions.isTrue(before, ConditionType.MEMORY_LOW) ? CLEARED_SHARE : 1;
        List<NodeStatus> low = observed.statuses().stream()
                .filter(node -> node.indexMemory() != null && share(node.indexMemory()) > shareMax)
                .toList();
        return low.stream()
                .map(NodeStatus::indexMemory)
                .max(Comparator.comparingDouble(ResourceFacts::share))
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

    /** Whether a member reports that its disk is stalled or slow. */
    static Optional<Fact> diskFault(ObservedPool observed) {
        List<NodeStatus> faulty = observed.statuses().stream()
                .filter(node -> node.disk() != null && node.disk().fault() != null)
                .toList();
        if (faulty.isEmpty()) {
            return Optional.empty();
        }
        boolean isStalled = faulty.stream().anyMatch(ResourceFacts::isStalled);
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
    static Optional<Fact> notReadyForDisks(ObservedPool observed) {
        List<NodeStatus> nodes = observed.statuses();
        List<NodeStatus> stalled =
                nodes.stream().filter(ResourceFacts::isStalled).toList();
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
