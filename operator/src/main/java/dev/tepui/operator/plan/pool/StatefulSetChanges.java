package dev.tepui.operator.plan.pool;

import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan.Discard;
import dev.tepui.operator.plan.pool.MemberChangePlan.Recreate;
import dev.tepui.operator.plan.pool.MemberChangePlan.Remove;
import dev.tepui.operator.plan.pool.MemberChangePlan.Step;
import dev.tepui.operator.plan.pool.MemberChangePlan.Stop;
import dev.tepui.operator.plan.pool.MemberChangePlan.Wait;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides the steps of a change that delete a StatefulSet or a PVC. Pure. */
record StatefulSetChanges(ObservedPool observed, ChangeObstacles obstacles, Quantity volumeSize) {
    /**
     * The garbage collector orphans only the pods that it knows as dependents, and deletes the others. It must
     * therefore have seen a StatefulSet adopt or create its pods before that is deleted.
     */
    private static final Duration ADOPTION = Duration.ofSeconds(15);

    /** A step with the sentence that describes it. */
    record Next(Step step, String message) {
        static Next waiting(String message) {
            return new Next(new Wait(), message);
        }
    }

    /** The next step that removes what is left of members that have left the pool; empty if there is nothing. */
    Optional<Next> removeSurplus() {
        PoolShape shape = PoolShape.of(observed.pool());
        SortedMap<String, StatefulSet> surplus = new TreeMap<>(observed.statefulSets());
        shape.zones().forEach(zone -> surplus.remove(shape.names().statefulSet(zone.name())));
        return surplus.values().stream()
                .findFirst()
                .map(set -> remove(set, shape))
                .or(() -> removeStandInClaim(shape));
    }

    /** A PVC outlives a StatefulSet that is deleted with the CRDs, and the next stand-in would use it. */
    private Optional<Next> removeStandInClaim(PoolShape shape) {
        Member standIn = shape.standInMember();
        String poolId = observed.pool().getStatus().poolID;
        return standInClaim()
                .filter(claim -> !claim.isMarkedForDeletion())
                .filter(claim ->
                        DataVolume.isEmpty(claim) || poolId.equals(VolumeLabels.get(claim, VolumeLabels.POOL_ID)))
                .filter(any -> new ChangeSafety(observed).areOnlyVoters(shape.members()))
                .map(claim -> new Next(new Discard(standIn, claim), "Deleting the PVC " + standIn.claim() + "."));
    }

    /** The PVC of a stand-in that no longer runs. */
    Optional<PersistentVolumeClaim> standInClaim() {
        String name = PoolShape.of(observed.pool()).standInMember().claim();
        return observed.volumes().formerClaims().stream()
                .filter(claim -> claim.getMetadata().getName().equals(name))
                .findFirst();
    }

    private Next remove(StatefulSet set, PoolShape shape) {
        if (!new ChangeSafety(observed).areOnlyVoters(shape.members())) {
            return Next.waiting(ChangeObstacles.AWAITING_LEADERS);
        }
        String name = set.getMetadata().getName();
        String message = "Removing the StatefulSet " + name + ".";
        if (set.getSpec().getReplicas() > 0) {
            return new Next(new Stop(set), message);
        }
        List<String> pods =
                shape.podsOf(name).stream().filter(observed.pods()::containsKey).toList();
        List<String> stuck = obstacles.stuckPods(pods);
        return stuck.size() == pods.size() && ZoneRollout.asFound(set).isObserved()
                ? new Next(new Remove(set, stuck), message)
                : Next.waiting(pods.isEmpty() ? message : message + " Waiting for " + NameList.of(pods) + " to stop.");
    }

    /** The next step that gives a member a new PVC. */
    Next discard(Member member) {
        StatefulSet set = observed.statefulSet(member.zone()).orElse(null);
        if (set == null) {
            return Next.waiting("Waiting for the StatefulSet of " + member.pod() + ".");
        }
        boolean hasSize = set.getSpec().getVolumeClaimTemplates().stream()
                .allMatch(template -> VolumeLabels.requestedSize(template).compareTo(volumeSize) == 0);
        return hasSize && new VolumeGoal(observed).providesClass(set) && !set.isMarkedForDeletion()
                ? new Next(
                        new Discard(member, observed.claims().get(member.claim())),
                        "Deleting the PVC " + member.claim() + "." + obstacles.troubles())
                : recreate(set);
    }

    /**
     * Whether a StatefulSet still has the size of a withdrawn expansion. Its next PVC would expand all volumes, and
     * could not bind a reattached one.
     */
    boolean requestsTooMuch(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .anyMatch(template -> VolumeSizePlan.isLess(volumeSize, VolumeLabels.requestedSize(template)));
    }

    /** The next step that gives a StatefulSet the present volume claim template. */
    Next recreate(StatefulSet set) {
        Stream<Instant> podsAdopted = PoolShape.of(observed.pool())
                .podsOf(set.getMetadata().getName())
                .stream()
                .map(observed.pods()::get)
                .filter(Objects::nonNull)
                .map(MemberPod::adopted)
                .filter(Objects::nonNull);
        boolean hasAdopted = ZoneRollout.asFound(set).isObserved()
                && Stream.concat(
                                Stream.ofNullable(set.getMetadata().getCreationTimestamp())
                                        .map(Instant::parse),
                                podsAdopted)
                        .noneMatch(time -> time.plus(ADOPTION).isAfter(obstacles.now()));
        return new Next(
                hasAdopted && !set.isMarkedForDeletion() ? new Recreate(set) : new Wait(),
                "Updating the volume claim template of " + set.getMetadata().getName() + ".");
    }
}
