package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@link MemberChangePlanner} knows about a pool in one reconciliation. Pure. */
record ChangeContext(
        ObservedPool observed,
        PoolShape shape,
        VolumeGoal volumes,
        ReplacementRequests requests,
        ChangeSafety safety,
        ChangeObstacles obstacles,
        StatefulSetChanges sets) {

    static ChangeContext of(ObservedPool observed, Quantity volumeSize, Instant now) {
        ReplacementRequests requests = ReplacementRequests.of(observed);
        ChangeSafety safety = new ChangeSafety(observed);
        ChangeObstacles obstacles = new ChangeObstacles(observed, requests, safety, now);
        StatefulSetChanges sets = new StatefulSetChanges(observed, obstacles, volumeSize);
        PoolShape shape = PoolShape.of(observed.pool());
        return new ChangeContext(observed, shape, new VolumeGoal(observed), requests, safety, obstacles, sets);
    }

    boolean hasZonesOfSpec(List<PoolZone> zones) {
        return PoolShape.namesOf(zones).equals(PoolShape.namesOf(observed.pool().getSpec().zones));
    }

    /** A change of zones precedes a replacement, unless it needs a member that is down until it has been replaced. */
    boolean changesZonesFirst() {
        List<Member> unhealthy = shape.members().stream()
                .filter(member -> !safety.isHealthy(member))
                .toList();
        List<Member> next = shape.changingTo(observed.pool().getSpec().zones).nextMembers();
        boolean needsReplacement = unhealthy.stream().allMatch(this::isRequested)
                && unhealthy.stream().anyMatch(next::contains);
        return !hasZonesOfSpec(shape.zones()) && obstacles.missingConfirmation().isEmpty() && !needsReplacement;
    }

    /** The deletion of a PVC cannot be undone, so the operator completes one that it has begun. */
    boolean isOutdated(Member member) {
        return isRequested(member)
                || claim(member)
                        .filter(claim -> volumes.isOutdated(claim)
                                || claim.isMarkedForDeletion() && VolumeLabels.hasState(claim, State.Superseded))
                        .isPresent();
    }

    boolean isRequested(Member member) {
        return requests.include(member, observed);
    }

    boolean replacesInPlace() {
        return confirmsFewerCopies() && !volumes.isClassUnverified();
    }

    boolean confirmsFewerCopies() {
        return shape.zones().size() > 1
                && Annotations.confirmsCopies(observed.pool(), shape.zones().size() - 1);
    }

    boolean isPending() {
        return shape.isChanging()
                || !hasZonesOfSpec(shape.zones())
                || !outdatedMembers().isEmpty()
                || outdatedSet().isPresent();
    }

    List<Member> outdatedMembers() {
        return shape.members().stream().filter(this::isOutdated).toList();
    }

    Optional<StatefulSet> outdatedSet() {
        return shape.zones().stream()
                .flatMap(zone -> observed.statefulSet(zone.name()).stream())
                .filter(set -> !volumes.hasClass(set) || sets.requestsTooMuch(set))
                .findFirst();
    }

    /** A PVC that never had a volume holds nothing, and may wait for a class that the spec no longer names. */
    Optional<Member> memberWithOutdatedEmptyClaim() {
        return Member.of(observed.pool()).stream()
                .filter(member -> !member.host().equals(shape.standInHost()))
                .filter(member -> claim(member)
                        .filter(claim -> DataVolume.isEmpty(claim) && volumes.isOutdated(claim))
                        .isPresent())
                .findFirst();
    }

    /** The status may have been lost, or a request may have taken effect after its timeout. */
    Optional<PoolShape> unrecordedChange(Placement placement) {
        String former = placement.change() == null
                ? placement.members()
                : placement.change().former();
        for (String list : List.of(placement.members(), former)) {
            List<String> zones = Member.zonesIn(list);
            List<String> hosts = Member.hostsIn(list);
            if (!zones.equals(PoolShape.namesOf(shape.zones()))) {
                // The volumes bind these members to their nodes.
                return Optional.of(shape.changingTo(
                        zones.stream().map(name -> new PoolZone(name, Map.of())).toList()));
            }
            if (hosts.contains(shape.standInHost())) {
                List<Member> members =
                        shape.withCells(hosts.size() / zones.size()).members();
                return Optional.of(shape.withStandInFor(members.get(hosts.indexOf(shape.standInHost()))));
            }
        }
        return Optional.empty();
    }

    /** The pod of a new member holds on to its deleted PVC, so the member could never start. */
    boolean isStuckWithDeletedClaim(Member arriving) {
        return shape.replacing() == null
                && observed.isUnplaced(arriving.host())
                && claim(arriving)
                        .filter(PersistentVolumeClaim::isMarkedForDeletion)
                        .isPresent()
                && observed.pods().containsKey(arriving.pod())
                && !observed.pods().get(arriving.pod()).leaves();
    }

    /** What the move of the groups waits for. */
    Optional<String> obstacleToMove(List<Member> goal, List<Member> former, List<Member> arriving) {
        return obstacles
                .notStarted(arriving)
                .or(() -> obstacles.unhealthy(needed(goal).filter(former::contains)))
                .or(() -> obstacles.restarting(
                        goal.stream().filter(former::contains).filter(member -> !restartsAfter(member, arriving))));
    }

    /** A StatefulSet restarts a pod only when those with higher ordinals are ready, and for that they need replicas. */
    private static boolean restartsAfter(Member member, List<Member> arriving) {
        return arriving.stream().anyMatch(other -> other.zone().equals(member.zone()) && other.cell() > member.cell());
    }

    /** The spec names a third list of zones. A move away from a lost zone must end before the next can start. */
    boolean cannotReturn(Placement placement) {
        List<Member> next = shape.nextMembers();
        return !hasZonesOfSpec(shape.zones())
                && (placement.change() != null || Member.list(next).equals(placement.members()))
                && shape.members().stream().anyMatch(member -> !next.contains(member) && !safety.hasStarted(member))
                && next.stream().allMatch(safety::hasStarted);
    }

    /** A zone that is lost during a change must not block it, because its exchange is the next change. */
    Stream<Member> needed(List<Member> goal) {
        List<String> wanted = PoolShape.namesOf(observed.pool().getSpec().zones);
        List<String> lost = goal.stream()
                .filter(member -> !wanted.contains(member.zone()) && !safety.hasStarted(member))
                .map(Member::zone)
                .distinct()
                .toList();
        boolean hasQuorum =
                2L * lost.size() < goal.stream().map(Member::zone).distinct().count();
        return goal.stream().filter(member -> !hasQuorum || !lost.contains(member.zone()));
    }

    /** A stand-in that holds nothing is discarded if it has become unnecessary or has the wrong class. */
    boolean needsStandIn(Member member, Placement placement) {
        if (observed.isUnplaced(shape.standInHost())) {
            return isOutdated(member)
                    && !replacesInPlace()
                    && !changesZonesFirst()
                    && claim(new Member(member.zone(), member.cell(), shape.standInHost()))
                            .filter(volumes::isOutdated)
                            .isEmpty()
                    && observed.statefulSet(PoolShape.STAND_IN).stream().allMatch(volumes::providesClass);
        }
        boolean isDiscarding = placement.change() == null
                && claim(member).filter(this::mayBeDeleted).isPresent();
        return isOutdated(member) || isDiscarding;
    }

    /** The status records the step before the operator deletes a used PVC, whereas the cache may show that late. */
    private boolean mayBeDeleted(PersistentVolumeClaim claim) {
        boolean isUsed = VolumeLabels.hasState(claim, State.InUse) || VolumeLabels.hasState(claim, State.Superseded);
        return claim.isMarkedForDeletion() || isUsed && recordedPhase() == Phase.ReplacingVolume;
    }

    /** Null if the status has no change. */
    Phase recordedPhase() {
        return PoolShape.recorded(observed.pool()).map(PoolMembership::phase).orElse(null);
    }

    Optional<PersistentVolumeClaim> claim(Member member) {
        return Optional.ofNullable(observed.claims().get(member.claim()));
    }
}
