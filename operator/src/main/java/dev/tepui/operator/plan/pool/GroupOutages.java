package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.operator.observe.ObservedPool;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The outages that a rolling restart must not wait for, because it may be their repair and cannot make them worse.
 *
 * @param stopped the groups that a poison entry has left without a leader, unless a rebuild is about to end that
 */
record GroupOutages(Set<Integer> stopped, boolean catalogueHasLeader) {
    private static final String DISK_STALLED = "stalled";

    static GroupOutages of(List<NodeStatus> reports) {
        Set<Integer> led = ObservedPool.groupsLedBy(reports);
        List<StoppedGroup> stops =
                reports.stream().flatMap(node -> node.stoppedGroups().stream()).toList();
        Set<Integer> stopped = stops.stream().map(StoppedGroup::group).collect(Collectors.toCollection(HashSet::new));
        stopped.removeAll(led);
        stops.stream()
                .filter(stop -> stop.rebuildingFrom() != null && stop.obstacle() == null)
                .forEach(stop -> stopped.remove(stop.group()));
        return new GroupOutages(stopped, led.contains(NodeStatus.CATALOGUE_GROUP));
    }

    /** Whether these outages are the only reason why a member that passes its readiness probe reports not ready. */
    boolean explainUnreadinessOf(NodeStatus node) {
        Set<Integer> unserved = new HashSet<>();
        node.stoppedGroups().forEach(stop -> unserved.add(stop.group()));
        node.groups().stream()
                .filter(replica -> replica.leader() == null)
                .forEach(replica -> unserved.add(replica.group()));
        return !unserved.isEmpty()
                && unserved.stream().allMatch(group -> stopped.contains(group) || isLearnerWithoutLeader(node, group))
                && (node.disk() == null || !DISK_STALLED.equals(node.disk().fault()));
    }

    /** The catalogue's voters are in cell 0, whose pods get a template only after those of all other cells. */
    private boolean isLearnerWithoutLeader(NodeStatus node, int group) {
        return group == NodeStatus.CATALOGUE_GROUP
                && !catalogueHasLeader
                && node.quorum() != null
                && !node.quorum().replicas().contains(group);
    }
}
