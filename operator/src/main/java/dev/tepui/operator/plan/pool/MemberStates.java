package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The known state of a pool's members, as sets of pod names. A member's own report takes precedence, because Kubernetes
 * considers a member ready once it has caught up, even if it has lost quorum since.
 *
 * @param responding the members that respond
 * @param ready the members that report ready and are neither terminating nor in need of a repair
 * @param serving the ready members, and those that would be ready without the {@link GroupOutages}
 * @param down the members that do not respond and are not ready in Kubernetes
 * @param broken the members that cannot run as configured; see {@link MemberPod#broken}
 * @param strays the members with a template revision that their StatefulSet no longer has
 * @param formed whether the pool may hold data
 * @param groupsStay whether the members report a placement in which no group is moving
 */
record MemberStates(
        Set<String> responding,
        Set<String> ready,
        Set<String> serving,
        Set<String> down,
        Set<String> broken,
        Set<String> strays,
        boolean formed,
        boolean groupsStay) {

    static MemberStates of(
            ObservedPool observed, BootstrapPlan formation, CellScalingPlan scaling, GroupOutages outages) {
        Map<String, String> hosts =
                Member.of(observed.pool()).stream().collect(Collectors.toMap(Member::pod, Member::host));
        Predicate<String> responses = pod -> observed.respondingHosts().contains(hosts.get(pod));
        Map<String, MemberPod> pods = observed.pods();
        Map<String, StatefulSet> sets = observed.statefulSets();
        List<String> damaged = observed.damagedMembers();
        Predicate<String> dependable = pod -> !leaves(pods.get(pod)) && !damaged.contains(pod);
        Predicate<String> reportsReady = pod -> observed.isReady(hosts.get(pod));
        Predicate<String> passesProbe =
                pod -> pods.containsKey(pod) && pods.get(pod).ready();
        Predicate<String> servesOtherGroups = passesProbe.and(
                pod -> observed.members().get(hosts.get(pod)) instanceof NodeResponse.Ok<NodeStatus>(NodeStatus node)
                        && outages.explainUnreadinessOf(node));
        return new MemberStates(
                which(hosts, responses),
                which(hosts, reportsReady.and(dependable)),
                which(hosts, reportsReady.or(servesOtherGroups).and(dependable)),
                which(hosts, responses.or(passesProbe).negate()),
                which(pods, pod -> pods.get(pod).broken()),
                which(pods, pod -> isStray(pods.get(pod), sets.get(VolumeLabels.statefulSetOf(pod)))),
                formation.mayHoldData(),
                scaling.groupsStay() && !PoolShape.of(observed.pool()).isChanging());
    }

    private static Set<String> which(Map<String, ?> pods, Predicate<String> which) {
        return pods.keySet().stream().filter(which).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean leaves(MemberPod podOrNull) {
        return podOrNull != null && podOrNull.leaves();
    }

    private static boolean isStray(MemberPod pod, StatefulSet zone) {
        return !pod.leaves()
                && pod.revision() != null
                && zone != null
                && zone.getStatus() != null
                && !pod.revision().equals(zone.getStatus().getCurrentRevision())
                && !pod.revision().equals(zone.getStatus().getUpdateRevision());
    }
}
