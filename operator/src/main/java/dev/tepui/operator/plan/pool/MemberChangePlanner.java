package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the phase and the next step of a change of members; docs/decisions/membership.md draws the phases. The status
 * names two member lists, and the spec decides in every reconciliation which of them the pool should have. A reverted
 * edit and a new operator therefore need no steps of their own. Pure.
 */
final class MemberChangePlanner {
    private final ChangeContext change;
    private final ObservedPool observed;
    private final StoragePool pool;
    private final PoolShape shape;
    private final CellScalingPlan scaling;
    private final VolumeGoal volumes;
    private final ChangeSafety safety;
    private final ChangeObstacles obstacles;

    MemberChangePlanner(ObservedPool observed, CellScalingPlan scaling, Quantity volumeSize, Instant now) {
        this.observed = observed;
        this.scaling = scaling;
        pool = observed.pool();
        shape = PoolShape.of(pool);
        change = ChangeContext.of(observed, volumeSize, now);
        volumes = change.volumes();
        safety = change.safety();
        obstacles = change.obstacles();
    }

    MemberChangePlan decide(BootstrapPlan formation) {
        boolean isFormed = formation instanceof BootstrapPlan.Formed;
        if (!Member.areBootstrapped(pool)) {
            // Only the next reconciliation checks the members against the spec.
            return isFormed
                    ? plan(isPending() ? change.await(Phase.Pending, ChangeObstacles.AWAITING_LEADERS) : done())
                    : MemberChangePlan.NONE;
        }
        if (Member.areHibernated(pool)) {
            return plan(done());
        }
        return plan(replaceEmptyClaim()
                .or(() -> safety.currentPlacement().filter(any -> isFormed).map(this::decide))
                .orElseGet(this::awaitLeaders));
    }

    private ChangeDecision decide(Placement placement) {
        return shape.isChanging()
                ? new MemberMovePlanner(change).proceed(placement)
                : unrecordedChange(placement)
                        .map(change::start)
                        .or(() -> change.sets().removeSurplus().map(next -> change.act(Phase.Finishing, next)))
                        .orElseGet(this::begin);
    }

    private boolean isPending() {
        return shape.isChanging()
                || !change.hasZonesOfSpec(shape.zones())
                || !outdatedMembers().isEmpty()
                || outdatedSet().isPresent();
    }

    private ChangeDecision awaitLeaders() {
        Optional<PoolMembership> before = PoolShape.recorded(pool).filter(state -> state.phase() != null);
        return before.map(state -> new ChangeDecision(
                        shape, state.phase(), new Wait(), ChangeObstacles.AWAITING_LEADERS, state.groupsLeft()))
                .orElseGet(() -> isPending() ? change.await(Phase.Pending, ChangeObstacles.AWAITING_LEADERS) : done());
    }

    /** A PVC that never had a volume holds nothing, and may wait for a class that the spec no longer names. */
    private Optional<ChangeDecision> replaceEmptyClaim() {
        return Member.of(pool).stream()
                .filter(member -> !member.host().equals(shape.standInHost()))
                .filter(member -> change.claim(member)
                        .filter(claim -> DataVolume.isEmpty(claim) && volumes.isOutdated(claim))
                        .isPresent())
                .findFirst()
                .filter(any -> observed.volumes().supply().available() > 0)
                .map(member -> change.act(Phase.ReplacingVolume, change.sets().discard(member)));
    }

    /** The status may have been lost, or a request may have taken effect after its timeout. */
    private Optional<PoolShape> unrecordedChange(Placement placement) {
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

    private ChangeDecision begin() {
        if (change.changesZonesFirst()) {
            return tryStart(shape.changingTo(pool.getSpec().getZones()));
        }
        Optional<Member> next = outdatedMembers().stream()
                .min(Comparator.comparing(safety::isHealthy).thenComparing(member -> !change.isRequested(member)));
        if (next.isPresent()) {
            return beginReplacement(next.get());
        }
        return obstacles
                .missingConfirmation()
                .or(change.requests()::obstacle)
                .or(volumes::obstacle)
                .map(obstacle -> change.await(Phase.Blocked, obstacle))
                .or(() -> outdatedSet().map(this::updateTemplate))
                .or(this::awaitEnd)
                .orElseGet(this::done);
    }

    private Optional<StatefulSet> outdatedSet() {
        return shape.zones().stream()
                .flatMap(zone -> change.statefulSet(zone.name()).stream())
                .filter(set -> !volumes.hasClass(set) || change.sets().requestsTooMuch(set))
                .findFirst();
    }

    /** Nothing depends on it yet, so it waits until the pool could lose the StatefulSet's pods. */
    private ChangeDecision updateTemplate(StatefulSet set) {
        if (safety.hasPendingRestarts()) {
            return change.await(
                    Phase.Pending,
                    "The volume claim templates are updated after the rolling restart." + obstacles.troubles());
        }
        return obstacles
                .unhealthy(shape.members().stream())
                .map(obstacle -> change.await(Phase.Finishing, obstacle))
                .orElseGet(() -> change.act(Phase.Finishing, change.sets().recreate(set)));
    }

    /** A change has ended only when its last member is ready, even if it has had to wait since. */
    private Optional<ChangeDecision> awaitEnd() {
        Phase before = PoolShape.recorded(pool).map(PoolMembership::phase).orElse(null);
        boolean wasWaiting = before == Phase.Pending || before == Phase.Blocked;
        Stream<Member> affected = shape.members().stream()
                .filter(member -> !wasWaiting
                        || change.claim(member)
                                .filter(claim -> VolumeLabels.hasState(claim, State.InUse))
                                .isEmpty());
        return obstacles
                .unhealthy(affected)
                .or(() -> shape.zones().stream()
                        .filter(zone -> change.statefulSet(zone.name()).isEmpty())
                        .map(zone -> "Waiting for the StatefulSet of the zone " + zone.name() + ".")
                        .findFirst())
                .filter(any -> before != null)
                .map(obstacle -> change.await(Phase.Finishing, obstacle));
    }

    private ChangeDecision beginReplacement(Member member) {
        Optional<String> shortage = volumes.shortage(change.replacesInPlace() ? 0 : 1);
        if (shortage.isPresent()) {
            return change.await(Phase.Blocked, shortage.get());
        }
        if (!change.isRequested(member) && safety.hasPendingRestarts()) {
            return change.await(
                    Phase.Pending, "The volumes are replaced after the rolling restart." + obstacles.troubles());
        }
        if (change.replacesInPlace()) {
            return change.replaceInPlace(member);
        }
        if (change.sets()
                .standInClaim()
                .filter(PersistentVolumeClaim::isMarkedForDeletion)
                .isPresent()) {
            // A pod on a lost node keeps it, and no new stand-in can start until it is gone.
            return change.await(
                    Phase.Pending,
                    "Waiting for the deletion of the PVC "
                            + shape.standInMember().claim() + "." + obstacles.troubles());
        }
        return PoolShape.namesOf(shape.zones()).contains(PoolShape.STAND_IN)
                ? change.await(Phase.Blocked, "To replace members, rename the zone " + PoolShape.STAND_IN + ".")
                : tryStart(shape.withStandInFor(member));
    }

    private ChangeDecision tryStart(PoolShape changing) {
        if (!Member.supportChanges(pool)) {
            return change.await(
                    Phase.Pending, "Zones and members can change when all members of the pool have been upgraded.");
        }
        if (!scaling.isAtRest(pool) || scaling.cells() != shape.cells()) {
            return change.await(
                    Phase.Pending, "The members change after the pool has finished scaling." + obstacles.troubles());
        }
        return obstacles
                .unhealthy(shape.members().stream().filter(changing.nextMembers()::contains))
                .map(obstacle -> change.await(Phase.Pending, obstacle))
                .orElseGet(() -> change.start(changing));
    }

    private List<Member> outdatedMembers() {
        return shape.members().stream().filter(change::isOutdated).toList();
    }

    private ChangeDecision done() {
        return change.await(null, null);
    }

    private MemberChangePlan plan(ChangeDecision decision) {
        PoolShape next = decision.shape();
        boolean isDone = decision.phase() == null;
        String progressTime = PoolShape.recorded(pool)
                .filter(before -> !decision.advances(before))
                .map(PoolMembership::lastProgressTime)
                .orElseGet(() -> obstacles.now().truncatedTo(ChronoUnit.SECONDS).toString());
        String message = isDone
                ? null
                : subject(next)
                        + decision.message()
                        + obstacles.leavingZone(next)
                        + obstacles.unconfirmedZones(decision.message());
        return new MemberChangePlan(
                new PoolMembership(
                        next.zones(),
                        next.nextZones(),
                        next.replacing(),
                        message,
                        volumes.appliedClass(),
                        volumes.appliedSize(),
                        change.requests().all(),
                        decision.phase(),
                        decision.groupsLeft(),
                        isDone ? null : progressTime,
                        volumes.formerClass()),
                decision.step());
    }

    private String subject(PoolShape next) {
        if (next.replacing() != null) {
            long later = outdatedMembers().stream()
                    .filter(member -> !member.pod().equals(next.replacing()))
                    .count();
            return "Replacing " + next.replacing() + (later == 0 ? ". " : ", and then " + later + " more. ");
        }
        List<PoolZone> goal = change.hasZonesOfSpec(next.nextZones()) ? next.nextZones() : next.zones();
        return next.isChanging() ? "Changing to the zones " + String.join(", ", PoolShape.namesOf(goal)) + ". " : "";
    }
}
