package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The conditions under which the members of a pool may change. Pure. */
record ChangeSafety(ObservedPool observed) {
    /** Empty unless the catalogue's leader is ready, because any other member may report an outdated placement. */
    Optional<NodeStatus.Placement> currentPlacement() {
        return observed.placement()
                .filter(any -> observed.statuses().stream().anyMatch(node -> node.ready() && node.leadsCatalogue()));
    }

    /** Whether a member serves clients, and is not about to stop or to lose its volume. */
    boolean isHealthy(Member member) {
        MemberPod pod = observed.pods().get(member.pod());
        return observed.isReady(member.host())
                && !observed.damagedMembers().contains(member.pod())
                && (pod == null || pod.ready())
                && hasStarted(member);
    }

    /** The PVC was read before the poll, so the response is from a pod that uses it, and its volume is protected. */
    boolean hasStarted(Member member) {
        MemberPod pod = observed.pods().get(member.pod());
        PersistentVolumeClaim claim = observed.claims().get(member.claim());
        return claim != null
                && !DataVolume.isEmpty(claim)
                && !claim.isMarkedForDeletion()
                && (pod == null || !pod.leaves())
                && observed.respondingHosts().contains(member.host());
    }

    /** Whether the leaders confirm that no group has a voter besides these members. */
    boolean areOnlyVoters(List<Member> members) {
        Set<String> hosts = members.stream().map(Member::host).collect(Collectors.toSet());
        return observed.hasAllLeaders()
                && observed.votersOfGroups().stream()
                        .allMatch(voters -> !voters.isEmpty() && hosts.containsAll(voters));
    }

    /** Whether each of a member's groups has this many other healthy voters, which are a quorum and do not restart. */
    boolean keepsCopiesWithout(Member lost, int copies) {
        Set<String> others = Member.of(observed.pool()).stream()
                .filter(member -> !member.equals(lost) && isHealthy(member) && !mayRestart(member))
                .map(Member::host)
                .collect(Collectors.toSet());
        return observed.hasAllLeaders()
                && observed.votersOfGroups().stream()
                        .filter(voters -> voters.isEmpty() || voters.contains(lost.host()))
                        .allMatch(voters ->
                                voters.stream().filter(others::contains).count()
                                        >= Math.max(copies, voters.size() / 2 + 1));
    }

    /** Whether a member's StatefulSet may have released it for a restart. */
    boolean mayRestart(Member member) {
        StatefulSet set = observed.statefulSet(member.zone()).orElse(null);
        if (set == null) {
            return true;
        }
        ZoneRollout rollout = ZoneRollout.asFound(set);
        return rollout.isReleased(member.cell()) || !rollout.isObserved() && member.cell() >= rollout.partition();
    }

    /** Unlike {@link #hasPendingRestarts}, it does not hold merely because a controller has yet to see a write. */
    boolean hasUnfinishedRollout() {
        return observed.statefulSets().values().stream()
                .anyMatch(zone -> ZoneRollout.asFound(zone).isUnfinished());
    }

    /** Whether pods have yet to get their StatefulSet's template. */
    boolean hasPendingRestarts() {
        return observed.statefulSets().values().stream()
                .anyMatch(zone -> ZoneRollout.asFound(zone).waits());
    }

    /**
     * A rollout counts the members of the zones, so it would overlook a stand-in, a move that begins and a volume that
     * is being deleted.
     */
    boolean allowsRestarts(MemberChangePlan change) {
        PoolShape shape = PoolShape.of(observed.pool());
        String standIn = shape.standInHost();
        boolean changesVoters =
                change.step() instanceof MemberChangePlan.Discard || change.step() instanceof MemberChangePlan.Move;
        return !changesVoters
                && !awaitsMoreCopies(shape)
                && (shape.replacing() == null
                        || observed.isUnplaced(standIn)
                        || observed.isReady(standIn) && !mayRestart(shape.standInMember()));
    }

    /**
     * Any restart interrupts a group with one or two replicas. It therefore follows the change, unless that may be
     * waiting for it.
     */
    private boolean awaitsMoreCopies(PoolShape shape) {
        boolean hasOneZone = shape.zones().size() == 1;
        boolean moves = observed.placement().map(NodeStatus.Placement::change).isPresent();
        return shape.members().stream().allMatch(this::isHealthy)
                && (hasOneZone && observed.pool().getSpec().zones.size() > 1
                        || moves && (hasOneZone || shape.nextZones().size() == 1));
    }

    /** The members that hold nothing and do not run, such as a pending stand-in. The pool does not count on them. */
    List<Member> absentMembers() {
        return Member.of(observed.pool()).stream()
                .filter(member -> observed.isUnplaced(member.host())
                        && !observed.respondingHosts().contains(member.host())
                        && currentPlacement().isPresent())
                .toList();
    }

    /** A stand-in with replicas takes no part in rollouts, unless it cannot run or the template may repair it. */
    boolean mayUpdateStandIn() {
        String host = PoolShape.of(observed.pool()).standInHost();
        MemberPod pod = observed.pods().get(Member.podOf(host));
        NodeStatus report = observed.statusesByHost().get(host);
        return currentPlacement().isPresent() && observed.isUnplaced(host)
                || pod != null && (pod.broken() || pod.homeless())
                || report != null && !report.stoppedGroups().isEmpty();
    }

    /** The StatefulSets of new zones that hold nothing yet. Their pods may all restart at once. */
    Set<String> unusedZones() {
        PoolShape shape = PoolShape.of(observed.pool());
        return PoolShape.namesOf(shape.nextZones()).stream()
                .filter(zone -> !PoolShape.namesOf(shape.zones()).contains(zone))
                .filter(zone -> currentPlacement().isPresent()
                        && observed.isUnplaced(shape.names().host(zone, 0)))
                .map(shape.names()::statefulSet)
                .collect(Collectors.toSet());
    }
}
