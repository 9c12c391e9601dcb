package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import dev.tepui.operator.plan.pool.StatefulSetChanges.Next;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the planners of a change know about a pool in one reconciliation, and the decisions that they share. Pure. */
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
        ChangeObstacles obstacles = new ChangeObstacles(observed, requests, now);
        return new ChangeContext(
                observed,
                PoolShape.of(observed.pool()),
                new VolumeGoal(observed),
                requests,
                new ChangeSafety(observed),
                obstacles,
                new StatefulSetChanges(observed, obstacles, volumeSize));
    }

    boolean hasZonesOfSpec(List<PoolZone> zones) {
        return PoolShape.namesOf(zones)
                .equals(PoolShape.namesOf(observed.pool().getSpec().getZones()));
    }

    /** A change of zones precedes a replacement, unless it needs a member that is down until it has been replaced. */
    boolean changesZonesFirst() {
        List<Member> unhealthy = shape.members().stream()
                .filter(member -> !safety.isHealthy(member))
                .toList();
        List<Member> next =
                shape.changingTo(observed.pool().getSpec().getZones()).nextMembers();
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

    ChangeDecision replaceInPlace(Member member) {
        boolean hasBegun = PoolShape.recorded(observed.pool())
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

    Optional<PersistentVolumeClaim> claim(Member member) {
        return Optional.ofNullable(observed.claims().get(member.claim()));
    }

    Optional<StatefulSet> statefulSet(String zone) {
        return Optional.ofNullable(observed.statefulSets().get(shape.names().statefulSet(zone)));
    }

    ChangeDecision await(Phase phase, String message) {
        return act(phase, new Next(new Wait(), message));
    }

    ChangeDecision act(Phase phase, Next next) {
        return new ChangeDecision(shape, phase, next.step(), next.message(), null);
    }

    ChangeDecision start(PoolShape changing) {
        return new ChangeDecision(changing, Phase.Starting, new Wait(), "Starting the change.", null);
    }
}
