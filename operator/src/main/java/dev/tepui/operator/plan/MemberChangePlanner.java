package dev.tepui.operator.plan;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.MemberChangePlan.Move;
import dev.tepui.operator.plan.MemberChangePlan.Wait;
import dev.tepui.operator.plan.StatefulSetChanges.Next;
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
    static final String AWAITING_LEADERS = "Waiting for the leaders of all groups to confirm their members.";

    private final ObservedPool observed;
    private final StoragePool pool;
    private final PoolShape shape;
    private final CellScalingPlan scaling;
    private final VolumeGoal volumes;
    private final ReplacementRequests requests;
    private final ChangeSafety safety;
    private final ChangeObstacles obstacles;
    private final StatefulSetChanges sets;

    MemberChangePlanner(ObservedPool observed, CellScalingPlan scaling, Quantity volumeSize, Instant now) {
        this.observed = observed;
        this.scaling = scaling;
        pool = observed.pool();
        shape = PoolShape.of(pool);
        volumes = new VolumeGoal(observed);
        requests = ReplacementRequests.of(observed);
        safety = new ChangeSafety(observed);
        obstacles = new ChangeObstacles(observed, requests, now);
        sets = new StatefulSetChanges(observed, obstacles, volumeSize);
    }

    MemberChangePlan decide(BootstrapPlan formation) {
        boolean isFormed = formation instanceof BootstrapPlan.Formed;
        if (!Member.areBootstrapped(pool)) {
            // Only the next reconciliation checks the members against the spec.
            return isFormed
                    ? plan(isPending() ? await(Phase.Pending, AWAITING_LEADERS) : done())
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
                ? proceed(placement)
                : unrecordedChange(placement)
                        .map(MemberChangePlanner::start)
                        .or(() -> sets.removeSurplus().map(next -> act(Phase.Finishing, next)))
                        .orElseGet(this::begin);
    }

    private boolean isPending() {
        return shape.isChanging()
                || !hasZonesOfSpec(shape.zones())
                || !outdatedMembers().isEmpty()
                || outdatedSet().isPresent();
    }

    private ChangeDecision awaitLeaders() {
        Optional<PoolMembership> before = PoolShape.recorded(pool).filter(state -> state.phase() != null);
        return before.map(state ->
                        new ChangeDecision(shape, state.phase(), new Wait(), AWAITING_LEADERS, state.groupsLeft()))
                .orElseGet(() -> isPending() ? await(Phase.Pending, AWAITING_LEADERS) : done());
    }

    /** A PVC that never had a volume holds nothing, and may wait for a class that the user has given up. */
    private Optional<ChangeDecision> replaceEmptyClaim() {
        return Member.of(pool).stream()
                .filter(member -> !member.host().equals(shape.standInHost()))
                .filter(member -> claim(member)
                        .filter(claim -> DataVolume.isEmpty(claim) && volumes.isOutdated(claim))
                        .isPresent())
                .findFirst()
                .filter(any -> observed.volumes().supply().available() > 0)
                .map(member -> act(Phase.ReplacingVolume, sets.discard(member)));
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
        if (!hasZonesOfSpec(shape.zones()) && obstacles.missingConfirmation().isEmpty() && !needsReplacementFirst()) {
            return tryStart(shape.changingTo(pool.getSpec().getZones()));
        }
        Optional<Member> next = outdatedMembers().stream()
                .min(Comparator.comparing(safety::isHealthy).thenComparing(member -> !isRequested(member)));
        if (next.isPresent()) {
            return beginReplacement(next.get());
        }
        return obstacles
                .missingConfirmation()
                .or(requests::obstacle)
                .or(volumes::obstacle)
                .map(obstacle -> await(Phase.Blocked, obstacle))
                .or(() -> outdatedSet().map(this::updateTemplate))
                .or(this::awaitEnd)
                .orElseGet(this::done);
    }

    private Optional<StatefulSet> outdatedSet() {
        return shape.zones().stream()
                .flatMap(zone -> statefulSet(zone.name()).stream())
                .filter(set -> !volumes.hasClass(set))
                .findFirst();
    }

    /** Nothing depends on it yet, so it waits until the pool could lose the StatefulSet's pods. */
    private ChangeDecision updateTemplate(StatefulSet set) {
        if (safety.hasPendingRestarts()) {
            return await(
                    Phase.Pending,
                    "The volume claim templates are updated after the rolling restart." + obstacles.troubles());
        }
        return obstacles
                .unhealthy(shape.members().stream())
                .map(obstacle -> await(Phase.Finishing, obstacle))
                .orElseGet(() -> act(Phase.Finishing, sets.recreate(set)));
    }

    /** A change has ended only when its last member is ready, even if it has had to wait since. */
    private Optional<ChangeDecision> awaitEnd() {
        Phase before = PoolShape.recorded(pool).map(PoolMembership::phase).orElse(null);
        boolean wasWaiting = before == Phase.Pending || before == Phase.Blocked;
        Stream<Member> affected = shape.members().stream()
                .filter(member -> !wasWaiting
                        || claim(member)
                                .filter(claim -> VolumeLabels.hasState(claim, State.InUse))
                                .isEmpty());
        return obstacles
                .unhealthy(affected)
                .or(() -> shape.zones().stream()
                        .filter(zone -> statefulSet(zone.name()).isEmpty())
                        .map(zone -> "Waiting for the StatefulSet of the zone " + zone.name() + ".")
                        .findFirst())
                .filter(any -> before != null)
                .map(obstacle -> await(Phase.Finishing, obstacle));
    }

    /** A change of zones must not count on a member that stays, but is down until it has been replaced. */
    private boolean needsReplacementFirst() {
        List<Member> unhealthy = shape.members().stream()
                .filter(member -> !safety.isHealthy(member))
                .toList();
        return unhealthy.stream().allMatch(this::isRequested)
                && unhealthy.stream()
                        .anyMatch(shape.changingTo(pool.getSpec().getZones()).nextMembers()::contains);
    }

    private ChangeDecision beginReplacement(Member member) {
        Optional<String> shortage = volumes.shortage(replacesInPlace() ? 0 : 1);
        if (shortage.isPresent()) {
            return await(Phase.Blocked, shortage.get());
        }
        if (!isRequested(member) && safety.hasPendingRestarts()) {
            return await(Phase.Pending, "The volumes are replaced after the rolling restart." + obstacles.troubles());
        }
        if (replacesInPlace()) {
            return replaceInPlace(member);
        }
        return PoolShape.namesOf(shape.zones()).contains(PoolShape.STAND_IN)
                ? await(Phase.Blocked, "To replace members, rename the zone " + PoolShape.STAND_IN + ".")
                : tryStart(shape.withStandInFor(member));
    }

    private ChangeDecision replaceInPlace(Member member) {
        boolean hasBegun = PoolShape.recorded(pool)
                .filter(state -> state.phase() == Phase.ReplacingVolume || state.phase() == Phase.Finishing)
                .isPresent();
        return obstacles
                .unhealthy(shape.members().stream().filter(other -> !other.equals(member)))
                .or(() -> safety.keepsCopiesWithout(member, shape.zones().size() - 1)
                        ? Optional.empty()
                        : Optional.of("Waiting until the groups of " + member.pod() + " have all other copies."))
                .map(obstacle -> await(hasBegun ? Phase.Finishing : Phase.Pending, obstacle))
                .orElseGet(() -> act(Phase.ReplacingVolume, sets.discard(member)));
    }

    private boolean replacesInPlace() {
        return confirmsFewerCopies() && !volumes.isClassUnverified();
    }

    private boolean confirmsFewerCopies() {
        return shape.zones().size() > 1
                && Annotations.confirmsCopies(pool, shape.zones().size() - 1);
    }

    private ChangeDecision tryStart(PoolShape changing) {
        if (!Member.supportChanges(pool)) {
            return await(
                    Phase.Pending, "Zones and members can change when all members of the pool have been upgraded.");
        }
        if (!scaling.isAtRest(pool) || scaling.cells() != shape.cells()) {
            return await(
                    Phase.Pending, "The members change after the pool has finished scaling." + obstacles.troubles());
        }
        return obstacles
                .unhealthy(shape.members().stream().filter(changing.nextMembers()::contains))
                .map(obstacle -> await(Phase.Pending, obstacle))
                .orElseGet(() -> start(changing));
    }

    private static ChangeDecision start(PoolShape changing) {
        return new ChangeDecision(changing, Phase.Starting, new Wait(), "Starting the change.", null);
    }

    private ChangeDecision proceed(Placement placement) {
        boolean goesOn = shape.replaced()
                .map(member -> needsStandIn(member, placement))
                .orElseGet(() -> hasZonesOfSpec(shape.nextZones()) || cannotReturn(placement));
        if (goesOn
                && shape.replacing() != null
                && observed.isUnplaced(shape.standInHost())
                && confirmsFewerCopies()
                && obstacles.lacksNodeForStandIn()) {
            // The scheduler has found the class, or it would not have looked for a node.
            return replaceInPlace(shape.replaced().orElseThrow());
        }
        if (hasZonesOfSpec(shape.nextZones())
                && !shape.nextZones().equals(pool.getSpec().getZones())) {
            // The selector of a new zone has been corrected.
            return start(shape.changingTo(pool.getSpec().getZones()));
        }
        List<Member> goal = goesOn ? shape.nextMembers() : shape.members();
        List<Member> former = goesOn ? shape.members() : shape.nextMembers();
        List<Member> arriving =
                goal.stream().filter(member -> !former.contains(member)).toList();
        Phase moving = goesOn ? Phase.Moving : Phase.Returning;
        if (!Member.list(goal).equals(placement.members())) {
            Move move = new Move(new PoolMembers(Member.list(goal), placement.cells(), Member.list(former)));
            return obstacles
                    .notStarted(arriving)
                    .or(() -> obstacles.unhealthy(needed(goal).filter(former::contains)))
                    .filter(obstacle -> placement.change() == null)
                    .map(obstacle -> await(goesOn ? Phase.Starting : Phase.Returning, obstacle))
                    .orElseGet(() -> act(moving, new Next(move, "Requesting the move of the replication groups.")));
        }
        if (placement.change() != null) {
            int left = placement.change().groupsLeft();
            String message =
                    "Moving the replicas" + (arriving.isEmpty() ? "" : " to " + ChangeObstacles.podsOf(arriving))
                            + "; groups left: " + left + "." + obstacles.troubles();
            return new ChangeDecision(shape, moving, new Wait(), message, left);
        }
        return safety.areOnlyVoters(goal) ? finish(goesOn, goal) : await(moving, AWAITING_LEADERS);
    }

    /** The spec names a third list of zones. A move away from a lost zone must end before the next can start. */
    private boolean cannotReturn(Placement placement) {
        List<Member> next = shape.nextMembers();
        return !hasZonesOfSpec(shape.zones())
                && (placement.change() != null || Member.list(next).equals(placement.members()))
                && shape.members().stream().anyMatch(member -> !next.contains(member) && !safety.hasStarted(member))
                && next.stream().allMatch(safety::hasStarted);
    }

    /** A zone that is lost during a change must not block it, because its exchange is the next change. */
    private Stream<Member> needed(List<Member> goal) {
        List<String> wanted = PoolShape.namesOf(pool.getSpec().getZones());
        List<Member> staying =
                goal.stream().filter(member -> wanted.contains(member.zone())).toList();
        return (2 * staying.size() > goal.size()
                                && obstacles.missingConfirmation().isEmpty()
                        ? staying
                        : goal)
                .stream();
    }

    /** A stand-in that holds nothing is discarded if it has become unnecessary or has the wrong class. */
    private boolean needsStandIn(Member member, Placement placement) {
        if (observed.isUnplaced(shape.standInHost())) {
            return isOutdated(member)
                    && !replacesInPlace()
                    && statefulSet(PoolShape.STAND_IN).stream().allMatch(volumes::providesClass);
        }
        boolean isDiscarding = placement.change() == null
                && claim(member)
                        .filter(PersistentVolumeClaim::isMarkedForDeletion)
                        .isPresent();
        return isOutdated(member) || isDiscarding;
    }

    /** Members that have left the placement still forward requests, so they run until the others serve clients. */
    private ChangeDecision finish(boolean goesOn, List<Member> goal) {
        if (!goesOn) {
            return goal.stream().anyMatch(safety::isHealthy)
                    ? settle(shape.zones())
                    : await(Phase.Returning, "Waiting for a member to be ready.");
        }
        return obstacles
                .unhealthy(needed(goal))
                .map(obstacle -> await(Phase.Moving, obstacle))
                .or(() -> shape.replaced().map(this::replaceVolume))
                .orElseGet(() -> settle(shape.nextZones()));
    }

    private ChangeDecision replaceVolume(Member member) {
        return volumes.shortage(0)
                .filter(any -> !claim(member).orElseThrow().isMarkedForDeletion())
                .map(shortage -> await(Phase.Blocked, shortage))
                .orElseGet(() -> act(Phase.ReplacingVolume, sets.discard(member)));
    }

    private ChangeDecision settle(List<PoolZone> zones) {
        return new ChangeDecision(shape.settledIn(zones), Phase.Finishing, new Wait(), "Finishing the change.", null);
    }

    private List<Member> outdatedMembers() {
        return shape.members().stream().filter(this::isOutdated).toList();
    }

    /** The deletion of a PVC cannot be undone, so the operator completes one that it has begun. */
    private boolean isOutdated(Member member) {
        return isRequested(member)
                || claim(member)
                        .filter(claim -> volumes.isOutdated(claim)
                                || claim.isMarkedForDeletion() && VolumeLabels.hasState(claim, State.Superseded))
                        .isPresent();
    }

    private boolean isRequested(Member member) {
        return requests.include(member, observed);
    }

    private boolean hasZonesOfSpec(List<PoolZone> zones) {
        return PoolShape.namesOf(zones).equals(PoolShape.namesOf(pool.getSpec().getZones()));
    }

    private Optional<PersistentVolumeClaim> claim(Member member) {
        return Optional.ofNullable(observed.claims().get(member.claim()));
    }

    private Optional<StatefulSet> statefulSet(String zone) {
        return Optional.ofNullable(observed.statefulSets().get(shape.names().statefulSet(zone)));
    }

    private ChangeDecision done() {
        return await(null, null);
    }

    private ChangeDecision await(Phase phase, String message) {
        return act(phase, new Next(new Wait(), message));
    }

    private ChangeDecision act(Phase phase, Next next) {
        return new ChangeDecision(shape, phase, next.step(), next.message(), null);
    }

    private MemberChangePlan plan(ChangeDecision decision) {
        PoolShape next = decision.shape();
        boolean isDone = decision.phase() == null;
        String progressTime = PoolShape.recorded(pool)
                .filter(before -> !decision.advances(before))
                .map(PoolMembership::lastProgressTime)
                .orElseGet(() -> obstacles.now().truncatedTo(ChronoUnit.SECONDS).toString());
        return new MemberChangePlan(
                new PoolMembership(
                        next.zones(),
                        next.nextZones(),
                        next.replacing(),
                        isDone ? null : subject(next) + decision.message(),
                        volumes.appliedClass(),
                        volumes.appliedSize(),
                        requests.all(),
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
        List<PoolZone> goal = hasZonesOfSpec(next.nextZones()) ? next.nextZones() : next.zones();
        return next.isChanging() ? "Changing to the zones " + String.join(", ", PoolShape.namesOf(goal)) + ". " : "";
    }
}
