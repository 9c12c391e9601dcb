package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.naming.ZoneSelectors;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Whether a pool would keep serving after the loss of any one node. */
public final class HighAvailabilityFact {

    private HighAvailabilityFact() {}

    /** Empty if the placement has no weakness, but the pool does not serve or a leader has not reported its voters. */
    static Optional<Fact> ofPool(ObservedPool observed, Fact ready) {
        if (PoolShape.of(observed.pool()).zones().size() == 1) {
            return Optional.of(isFalse(
                    ConditionReason.SINGLE_COPY,
                    "The pool has one zone, and so one copy of its data. The loss of a node stops it, and the loss of"
                            + " a volume loses data. See docs/pools.md#high-availability."));
        }
        return sharedNode(observed).or(() -> ready.truth() == Fact.Truth.TRUE ? ofGroups(observed) : Optional.empty());
    }

    /** A Table repeats only a lasting weakness, so that a rolling restart does not update every Table. */
    static Optional<Fact> ofTable(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .flatMap(status -> Conditions.factOf(status.conditions, ConditionType.HIGHLY_AVAILABLE))
                .filter(fact ->
                        fact.reason() == ConditionReason.SINGLE_COPY || fact.reason() == ConditionReason.SHARED_NODE);
    }

    /** The message that the pool's Tables show. */
    public static Optional<String> warningForTables(StoragePool pool) {
        return ofTable(pool).map(Fact::message);
    }

    private static Optional<Fact> sharedNode(ObservedPool observed) {
        int zones = PoolShape.of(observed.pool()).zones().size();
        return PoolShape.of(observed.pool()).members().stream()
                .collect(Collectors.groupingBy(Member::cell, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(cell ->
                        podsByNode(observed, cell.stream().map(Member::host).toList()).entrySet().stream())
                .filter(node -> !isQuorum(zones - node.getValue().size(), zones))
                .findFirst()
                .map(node -> isFalse(
                        ConditionReason.SHARED_NODE,
                        "The members " + NameList.of(node.getValue()) + " share the node " + node.getKey()
                                + ", so its loss would stop their cell. See docs/pools.md#high-availability."));
    }

    /** Checks the voters of each group, which differ from a cell while a member is rebuilt or the group moves. */
    private static Optional<Fact> ofGroups(ObservedPool observed) {
        List<List<String>> groups = observed.votersOfGroups();
        if (!observed.hasAllLeaders() || groups.contains(List.of())) {
            return Optional.empty();
        }
        return Optional.of(
                groups.stream().allMatch(voters -> survivesAnyNode(observed, voters))
                        ? Fact.isTrue(
                                ConditionType.HIGHLY_AVAILABLE,
                                ConditionReason.SERVING,
                                "Every replication group keeps its quorum if any one node fails.")
                        : isFalse(
                                ConditionReason.DEGRADED,
                                "The loss of one node could leave a replication group without a healthy quorum."));
    }

    private static boolean survivesAnyNode(ObservedPool observed, List<String> voters) {
        List<String> healthy =
                voters.stream().filter(host -> isHealthy(observed, host)).toList();
        int mostOnOneNode = podsByNode(observed, healthy).values().stream()
                .mapToInt(List::size)
                .max()
                .orElse(1);
        return isQuorum(healthy.size() - mostOnOneNode, voters.size());
    }

    private static boolean isHealthy(ObservedPool observed, String host) {
        return observed.members().get(host) instanceof NodeResponse.Ok<NodeStatus>(NodeStatus member)
                && member.ready()
                && !member.needsRepair()
                && !ResourceFacts.isStalled(member)
                && (nodeOf(observed, host) != null || !ZoneSelectors.overlap(observed.pool()));
    }

    private static Map<String, List<String>> podsByNode(ObservedPool observed, List<String> hosts) {
        return hosts.stream()
                .filter(host -> nodeOf(observed, host) != null)
                .collect(Collectors.groupingBy(
                        host -> nodeOf(observed, host),
                        TreeMap::new,
                        Collectors.mapping(Member::podOf, Collectors.toList())));
    }

    private static String nodeOf(ObservedPool observed, String host) {
        MemberPod pod = observed.pods().get(Member.podOf(host));
        return pod == null ? null : pod.node();
    }

    private static boolean isQuorum(int members, int voters) {
        return 2 * members > voters;
    }

    private static Fact isFalse(ConditionReason reason, String message) {
        return Fact.isFalse(ConditionType.HIGHLY_AVAILABLE, reason, message);
    }
}
