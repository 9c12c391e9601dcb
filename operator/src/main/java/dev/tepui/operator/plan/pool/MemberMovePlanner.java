package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan.Move;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import dev.tepui.operator.plan.pool.StatefulSetChanges.Next;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides the next step of a change from the start of its new members until the replicas have moved. Pure. */
final class MemberMovePlanner {
    private final ChangeContext change;
    private final ObservedPool observed;
    private final StoragePool pool;
    private final PoolShape shape;
    private final ChangeSafety safety;
    private final ChangeObstacles obstacles;

    MemberMovePlanner(ChangeContext change) {
        this.change = change;
        observed = change.observed();
        pool = observed.pool();
        shape = change.shape();
        safety = change.safety();
        obstacles = change.obstacles();
    }

    ChangeDecision proceed(Placement placement) {
        boolean goesOn = shape.replaced()
                .map(member -> needsStandIn(member, placement))
                .orElseGet(() -> change.hasZonesOfSpec(shape.nextZones()) || cannotReturn(placement));
        if (goesOn
                && shape.replacing() != null
                && observed.isUnplaced(shape.standInHost())
                && change.confirmsFewerCopies()
                && obstacles.lacksNodeForStandIn()) {
            // The scheduler has found the class, or it would not have looked for a node.
            return change.replaceInPlace(shape.replaced().orElseThrow());
        }
        if (change.hasZonesOfSpec(shape.nextZones())
                && !shape.nextZones().equals(pool.getSpec().getZones())) {
            // The selector of a new zone has been corrected.
            return change.start(shape.changingTo(pool.getSpec().getZones()));
        }
        List<Member> goal = goesOn ? shape.nextMembers() : shape.members();
        List<Member> former = goesOn ? shape.members() : shape.nextMembers();
        List<Member> arriving =
                goal.stream().filter(member -> !former.contains(member)).toList();
        Phase moving = goesOn ? Phase.Moving : Phase.Returning;
        if (!Member.list(goal).equals(placement.members())) {
            // The pod of a new member holds on to its deleted PVC, so the member could never start.
            Optional<Member> stuck = arriving.stream()
                    .filter(member -> shape.replacing() == null && observed.isUnplaced(member.host()))
                    .filter(member -> change.claim(member)
                            .filter(PersistentVolumeClaim::isMarkedForDeletion)
                            .isPresent())
                    .filter(member -> observed.pods().containsKey(member.pod())
                            && !observed.pods().get(member.pod()).leaves())
                    .findFirst();
            if (stuck.isPresent() && goesOn) {
                return change.act(Phase.Starting, change.sets().discard(stuck.get()));
            }
            Move move = new Move(new PoolMembers(Member.list(goal), placement.cells(), Member.list(former)));
            return obstacles
                    .notStarted(arriving)
                    .or(() -> obstacles.unhealthy(needed(goal).filter(former::contains)))
                    .or(() -> obstacles.restarting(
                            goal.stream().filter(former::contains).filter(member -> !restartsAfter(member, arriving))))
                    .filter(obstacle -> placement.change() == null)
                    .map(obstacle -> change.await(goesOn ? Phase.Starting : Phase.Returning, obstacle))
                    .orElseGet(
                            () -> change.act(moving, new Next(move, "Requesting the move of the replication groups.")));
        }
        if (placement.change() != null) {
            int left = placement.change().groupsLeft();
            String message =
                    "Moving the replicas" + (arriving.isEmpty() ? "" : " to " + ChangeObstacles.podsOf(arriving))
                            + "; groups left: " + left + "." + obstacles.troubles();
            return new ChangeDecision(shape, moving, new Wait(), message, left);
        }
        return safety.areOnlyVoters(goal)
                ? finish(goesOn, goal)
                : change.await(moving, ChangeObstacles.AWAITING_LEADERS);
    }

    /** A StatefulSet restarts a pod only when those with higher ordinals are ready, and for that they need replicas. */
    private static boolean restartsAfter(Member member, List<Member> arriving) {
        return arriving.stream().anyMatch(other -> other.zone().equals(member.zone()) && other.cell() > member.cell());
    }

    /** The spec names a third list of zones. A move away from a lost zone must end before the next can start. */
    private boolean cannotReturn(Placement placement) {
        List<Member> next = shape.nextMembers();
        return !change.hasZonesOfSpec(shape.zones())
                && (placement.change() != null || Member.list(next).equals(placement.members()))
                && shape.members().stream().anyMatch(member -> !next.contains(member) && !safety.hasStarted(member))
                && next.stream().allMatch(safety::hasStarted);
    }

    /** A zone that is lost during a change must not block it, because its exchange is the next change. */
    private Stream<Member> needed(List<Member> goal) {
        List<String> wanted = PoolShape.namesOf(pool.getSpec().getZones());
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
    private boolean needsStandIn(Member member, Placement placement) {
        if (observed.isUnplaced(shape.standInHost())) {
            return change.isOutdated(member)
                    && !change.replacesInPlace()
                    && !change.changesZonesFirst()
                    && change.claim(new Member(member.zone(), member.cell(), shape.standInHost()))
                            .filter(change.volumes()::isOutdated)
                            .isEmpty()
                    && change.statefulSet(PoolShape.STAND_IN).stream().allMatch(change.volumes()::providesClass);
        }
        boolean isDiscarding = placement.change() == null
                && change.claim(member).filter(this::mayBeDeleted).isPresent();
        return change.isOutdated(member) || isDiscarding;
    }

    /** The status records the step before the operator deletes a used PVC, whereas the cache may show that late. */
    private boolean mayBeDeleted(PersistentVolumeClaim claim) {
        boolean isUsed = VolumeLabels.hasState(claim, State.InUse) || VolumeLabels.hasState(claim, State.Superseded);
        return claim.isMarkedForDeletion()
                || isUsed
                        && PoolShape.recorded(pool)
                                .filter(state -> state.phase() == Phase.ReplacingVolume)
                                .isPresent();
    }

    /** Members that have left the placement still forward requests, so they run until the others serve clients. */
    private ChangeDecision finish(boolean goesOn, List<Member> goal) {
        if (!goesOn) {
            return goal.stream().anyMatch(safety::isHealthy)
                    ? settle(shape.zones())
                    : change.await(Phase.Returning, "Waiting for a member to be ready.");
        }
        return obstacles
                .unhealthy(needed(goal))
                .map(obstacle -> change.await(Phase.Moving, obstacle))
                .or(() -> shape.replaced().map(this::replaceVolume))
                .orElseGet(() -> settle(shape.nextZones()));
    }

    private ChangeDecision replaceVolume(Member member) {
        return change.volumes()
                .shortage(0)
                .filter(any -> !change.claim(member).orElseThrow().isMarkedForDeletion())
                .map(shortage -> change.await(Phase.Blocked, shortage))
                .orElseGet(() -> change.act(Phase.ReplacingVolume, change.sets().discard(member)));
    }

    private ChangeDecision settle(List<PoolZone> zones) {
        return new ChangeDecision(shape.settledIn(zones), Phase.Finishing, new Wait(), "Finishing the change.", null);
    }
}
