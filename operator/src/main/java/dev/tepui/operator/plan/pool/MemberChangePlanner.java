package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan.Discard;
import dev.tepui.operator.plan.pool.MemberChangePlan.Move;
import dev.tepui.operator.plan.pool.MemberChangePlan.Recreate;
import dev.tepui.operator.plan.pool.MemberChangePlan.Remove;
import dev.tepui.operator.plan.pool.MemberChangePlan.Step;
import dev.tepui.operator.plan.pool.MemberChangePlan.Stop;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import dev.tepui.operator.plan.pool.StatefulSetChanges.Next;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the phase and the next step of a change of members; docs/decisions/membership.md draws the phases. The status
 * names two member lists, and the spec decides in every reconciliation which of them the pool should have. A reverted
 * edit and a new operator therefore need no steps of their own. Pure.
 */
final class MemberChangePlanner {
    /** The number of member lists before and after a decision, and the steps that it may take besides waiting. */
    private record Transition(int fromLists, Phase phase, int toLists, Set<Class<?>> steps) {}

    /** The legal transitions, besides waiting with the same members. Any phase can follow any other. */
    private static final List<Transition> TRANSITIONS = List.of(
            new Transition(1, Phase.Starting, 2, Set.of()),
            new Transition(2, Phase.Starting, 2, Set.of(Recreate.class, Discard.class)),
            new Transition(2, Phase.Moving, 2, Set.of(Move.class)),
            new Transition(2, Phase.ReplacingVolume, 2, Set.of(Recreate.class, Discard.class)),
            new Transition(2, Phase.Returning, 2, Set.of(Move.class)),
            new Transition(2, Phase.Finishing, 1, Set.of()),
            new Transition(1, Phase.ReplacingVolume, 1, Set.of(Recreate.class, Discard.class)),
            new Transition(1, Phase.Finishing, 1, Set.of(Recreate.class, Discard.class, Stop.class, Remove.class)));

    private final ChangeContext change;
    private final ObservedPool observed;
    private final StoragePool pool;
    private final PoolShape shape;
    private final CellScalingPlan scaling;
    private final VolumeGoal volumes;
    private final ChangeSafety safety;
    private final ChangeObstacles obstacles;
    private final StatefulSetChanges sets;

    MemberChangePlanner(ObservedPool observed, CellScalingPlan scaling, Quantity volumeSize, Instant now) {
        this.observed = observed;
        this.scaling = scaling;
        pool = observed.pool();
        change = ChangeContext.of(observed, volumeSize, now);
        shape = change.shape();
        volumes = change.volumes();
        safety = change.safety();
        obstacles = change.obstacles();
        sets = change.sets();
    }

    MemberChangePlan decide(BootstrapPlan formation) {
        boolean isFormed = formation instanceof BootstrapPlan.Formed;
        if (!Member.areBootstrapped(pool)) {
            // Only the next reconciliation checks the members against the spec.
            return isFormed ? pendingOrDone() : MemberChangePlan.NONE;
        }
        if (Member.areHibernated(pool)) {
            return done();
        }
        Optional<Member> empty = change.memberWithOutdatedEmptyClaim();
        if (empty.isPresent() && observed.volumes().supply().available() > 0) {
            return act(Phase.ReplacingVolume, sets.discard(empty.get()));
        }
        Optional<Placement> placement = safety.currentPlacement();
        if (placement.isEmpty() || !isFormed) {
            return awaitLeaders();
        }
        return shape.isChanging() ? proceed(placement.get()) : begin(placement.get());
    }

    private MemberChangePlan awaitLeaders() {
        return PoolShape.recorded(pool)
                .filter(state -> state.phase() != null)
                .map(state -> transition(
                        shape, state.phase(), Next.waiting(ChangeObstacles.AWAITING_LEADERS), state.groupsLeft()))
                .orElseGet(this::pendingOrDone);
    }

    private MemberChangePlan pendingOrDone() {
        return change.isPending() ? await(Phase.Pending, ChangeObstacles.AWAITING_LEADERS) : done();
    }

    private MemberChangePlan begin(Placement placement) {
        Optional<PoolShape> unrecorded = change.unrecordedChange(placement);
        if (unrecorded.isPresent()) {
            return start(unrecorded.get());
        }
        Optional<Next> removal = sets.removeSurplus();
        if (removal.isPresent()) {
            return act(Phase.Finishing, removal.get());
        }
        if (change.changesZonesFirst()) {
            return tryStart(shape.changingTo(pool.getSpec().zones));
        }
        Optional<Member> next = change.outdatedMembers().stream()
                .min(Comparator.comparing(safety::isHealthy).thenComparing(member -> !change.isRequested(member)));
        if (next.isPresent()) {
            return beginReplacement(next.get());
        }
        Optional<String> obstacle =
                obstacles.missingConfirmation().or(change.requests()::obstacle).or(volumes::obstacle);
        if (obstacle.isPresent()) {
            return await(Phase.Blocked, obstacle.get());
        }
        return change.outdatedSet().map(this::updateTemplate).orElseGet(this::awaitEnd);
    }

    private MemberChangePlan beginReplacement(Member member) {
        Optional<String> shortage = volumes.shortage(change.replacesInPlace() ? 0 : 1);
        if (shortage.isPresent()) {
            return await(Phase.Blocked, shortage.get());
        }
        if (!change.isRequested(member) && safety.hasPendingRestarts()) {
            return postpone(ChangeMessages.VOLUMES_AFTER_RESTART);
        }
        if (change.replacesInPlace()) {
            return replaceInPlace(member);
        }
        if (sets.standInClaim()
                .filter(PersistentVolumeClaim::isMarkedForDeletion)
                .isPresent()) {
            // A pod on a lost node keeps it, and no new stand-in can start until it is gone.
            return postpone(ChangeMessages.awaitingDeletion(shape.standInMember()));
        }
        return PoolShape.namesOf(shape.zones()).contains(PoolShape.STAND_IN)
                ? await(Phase.Blocked, ChangeMessages.RESERVED_ZONE)
                : tryStart(shape.withStandInFor(member));
    }

    private MemberChangePlan replaceInPlace(Member member) {
        Phase before = change.recordedPhase();
        Phase phase = before == Phase.ReplacingVolume || before == Phase.Finishing ? Phase.Finishing : Phase.Pending;
        Optional<String> obstacle =
                obstacles.unhealthy(shape.members().stream().filter(other -> !other.equals(member)));
        if (obstacle.isPresent()) {
            return await(phase, obstacle.get());
        }
        return safety.keepsCopiesWithout(member, shape.zones().size() - 1)
                ? act(Phase.ReplacingVolume, sets.discard(member))
                : await(phase, ChangeMessages.awaitingCopies(member));
    }

    private MemberChangePlan tryStart(PoolShape changing) {
        if (!scaling.isAtRest(pool) || scaling.cells() != shape.cells()) {
            return postpone(ChangeMessages.AFTER_SCALING);
        }
        return obstacles
                .unhealthy(shape.members().stream().filter(changing.nextMembers()::contains))
                .map(obstacle -> await(Phase.Pending, obstacle))
                .orElseGet(() -> start(changing));
    }

    /** Decides the next step of a change from the start of its new members until the replicas have moved. */
    private MemberChangePlan proceed(Placement placement) {
        boolean goesOn = shape.replaced()
                .map(member -> change.needsStandIn(member, placement))
                .orElseGet(() -> change.hasZonesOfSpec(shape.nextZones()) || change.cannotReturn(placement));
        if (goesOn
                && shape.replacing() != null
                && observed.isUnplaced(shape.standInHost())
                && change.confirmsFewerCopies()
                && obstacles.lacksNodeForStandIn()) {
            // The scheduler has found the class, or it would not have looked for a node.
            return replaceInPlace(shape.replaced().orElseThrow());
        }
        if (change.hasZonesOfSpec(shape.nextZones()) && !shape.nextZones().equals(pool.getSpec().zones)) {
            // The selector of a new zone has been corrected.
            return start(shape.changingTo(pool.getSpec().zones));
        }
        List<Member> goal = goesOn ? shape.nextMembers() : shape.members();
        List<Member> former = goesOn ? shape.members() : shape.nextMembers();
        List<Member> arriving =
                goal.stream().filter(member -> !former.contains(member)).toList();
        Phase moving = goesOn ? Phase.Moving : Phase.Returning;
        if (!Member.list(goal).equals(placement.members())) {
            Optional<Member> stuck =
                    arriving.stream().filter(change::isStuckWithDeletedClaim).findFirst();
            if (stuck.isPresent() && goesOn) {
                return act(Phase.Starting, sets.discard(stuck.get()));
            }
            Optional<String> obstacle = change.obstacleToMove(goal, former, arriving);
            if (obstacle.isPresent() && placement.change() == null) {
                return await(goesOn ? Phase.Starting : Phase.Returning, obstacle.get());
            }
            Move move = new Move(new PoolMembers(Member.list(goal), placement.cells(), Member.list(former)));
            return act(moving, new Next(move, ChangeMessages.REQUESTING_MOVE));
        }
        if (placement.change() != null) {
            int left = placement.change().groupsLeft();
            return transition(
                    shape, moving, Next.waiting(ChangeMessages.moving(arriving, left) + obstacles.troubles()), left);
        }
        return safety.areOnlyVoters(goal) ? finish(goesOn, goal) : await(moving, ChangeObstacles.AWAITING_LEADERS);
    }

    /** Members that have left the placement still forward requests, so they run until the others serve clients. */
    private MemberChangePlan finish(boolean goesOn, List<Member> goal) {
        if (!goesOn) {
            return goal.stream().anyMatch(safety::isHealthy)
                    ? settle(shape.zones())
                    : await(Phase.Returning, ChangeMessages.AWAITING_MEMBER);
        }
        Optional<String> obstacle = obstacles.unhealthy(change.needed(goal));
        if (obstacle.isPresent()) {
            return await(Phase.Moving, obstacle.get());
        }
        return shape.replaced().map(this::replaceVolume).orElseGet(() -> settle(shape.nextZones()));
    }

    private MemberChangePlan replaceVolume(Member member) {
        Optional<String> shortage = volumes.shortage(0);
        return shortage.isPresent() && !change.claim(member).orElseThrow().isMarkedForDeletion()
                ? await(Phase.Blocked, shortage.get())
                : act(Phase.ReplacingVolume, sets.discard(member));
    }

    /** Nothing depends on it yet, so it waits until the pool could lose the StatefulSet's pods. */
    private MemberChangePlan updateTemplate(StatefulSet set) {
        if (safety.hasPendingRestarts()) {
            return postpone(ChangeMessages.TEMPLATES_AFTER_RESTART);
        }
        return obstacles
                .unhealthy(shape.members().stream())
                .map(obstacle -> await(Phase.Finishing, obstacle))
                .orElseGet(() -> act(Phase.Finishing, sets.recreate(set)));
    }

    /** A change has ended only when its last member is ready, even if it has had to wait since. */
    private MemberChangePlan awaitEnd() {
        Phase before = change.recordedPhase();
        boolean wasWaiting = before == Phase.Pending || before == Phase.Blocked;
        Stream<Member> affected = shape.members().stream()
                .filter(member -> !wasWaiting
                        || change.claim(member)
                                .filter(claim -> VolumeLabels.hasState(claim, State.InUse))
                                .isEmpty());
        Optional<String> obstacle = obstacles
                .unhealthy(affected)
                .or(() -> shape.zones().stream()
                        .filter(zone -> observed.statefulSet(zone.name()).isEmpty())
                        .map(ChangeMessages::awaitingStatefulSet)
                        .findFirst());
        return obstacle.isPresent() && before != null ? await(Phase.Finishing, obstacle.get()) : done();
    }

    private MemberChangePlan start(PoolShape changing) {
        return transition(changing, Phase.Starting, Next.waiting(ChangeMessages.STARTING), null);
    }

    private MemberChangePlan settle(List<PoolZone> zones) {
        return transition(shape.settledIn(zones), Phase.Finishing, Next.waiting(ChangeMessages.FINISHING), null);
    }

    private MemberChangePlan done() {
        return await(null, null);
    }

    private MemberChangePlan postpone(String message) {
        return await(Phase.Pending, message + obstacles.troubles());
    }

    private MemberChangePlan await(Phase phase, String message) {
        return act(phase, Next.waiting(message));
    }

    private MemberChangePlan act(Phase phase, Next next) {
        return transition(shape, phase, next, null);
    }

    /**
     * Every decision ends here. Throws unless it is one of the {@link #TRANSITIONS}.
     *
     * @param to the members that run from the next reconciliation on
     * @param phase null if the pool equals its spec
     * @param groupsLeft null unless groups are moving
     */
    private MemberChangePlan transition(PoolShape to, Phase phase, Next next, Integer groupsLeft) {
        requireLegal(shape, to, phase, next.step());
        // The time stays unless the change has advanced. Waiting for something else is no progress.
        String progressTime = PoolShape.recorded(pool)
                .filter(before -> phase == before.phase()
                        && Objects.equals(groupsLeft, before.groupsLeft())
                        && Objects.equals(to.replacing(), before.replacing()))
                .map(PoolMembership::lastProgressTime)
                .orElseGet(() -> obstacles.now().truncatedTo(ChronoUnit.SECONDS).toString());
        PoolMembership status = new PoolMembership(
                to.zones(),
                to.nextZones(),
                to.replacing(),
                phase == null ? null : new ChangeMessages(change).complete(to, next.message()),
                volumes.appliedClass(),
                volumes.appliedSize(),
                change.requests().all(),
                phase,
                groupsLeft,
                phase == null ? null : progressTime,
                volumes.formerClass());
        return new MemberChangePlan(status, next.step());
    }

    static void requireLegal(PoolShape from, PoolShape to, Phase phase, Step step) {
        int fromLists = from.isChanging() ? 2 : 1;
        int toLists = to.isChanging() ? 2 : 1;
        boolean isListed = TRANSITIONS.stream()
                .filter(row -> row.fromLists() == fromLists && row.phase() == phase && row.toLists() == toLists)
                .anyMatch(row -> step instanceof Wait || row.steps().contains(step.getClass()));
        if (!isListed && !(step instanceof Wait && to.equals(from))) {
            throw new IllegalStateException("illegal transition of a change of members from=%s to=%s phase=%s step=%s"
                    .formatted(from, to, phase, step.getClass().getSimpleName()));
        }
    }
}
