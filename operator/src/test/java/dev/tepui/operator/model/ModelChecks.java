package dev.tepui.operator.model;

import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.plan.pool.MemberChangePlan;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What must hold at all times in a {@link ModelCluster}. */
final class ModelChecks {
    static final String FAULT = "a fault";
    static final String GARBAGE_COLLECTOR = "the garbage collector";
    static final String ROLLOUT = "a rollout";

    /** A step that the operator has released cannot be withdrawn when a member fails just afterwards. */
    private static final Duration REACTION = ModelCluster.TICK.multipliedBy(8);

    /** The pods whose PVCs have been deleted, in order. */
    final List<String> discarded = new ArrayList<>();

    /** The fewest copies that the deletion of a PVC has left. */
    int fewestCopies = Integer.MAX_VALUE;

    /** The fewest voters that a group had when a rollout restarted one. */
    int fewestVotersInRollout = Integer.MAX_VALUE;

    /**
     * The classes that a pool without a class in its spec may have: the default, those of finished changes and of
     * retained PVCs.
     */
    final Set<String> acceptedClasses = new HashSet<>(Set.of(ModelVolumes.DEFAULT_CLASS));

    /** True while an {@link Accident} stops members, whatever their quorum needs. */
    boolean isInAccident;

    Instant lastFault = Instant.EPOCH;
    private final ModelCluster cluster;

    /** The volumes whose copies the operator deletes, or has deleted, with the user's confirmation. */
    private final Set<String> confirmed = new HashSet<>();

    private int mislabelledTicks;

    ModelChecks(ModelCluster cluster) {
        this.cluster = cluster;
    }

    void beforeStop(ModelPod pod, String actor) {
        ModelMembers members = cluster.members;
        for (int group = 0; group < members.groups.size() && !FAULT.equals(actor) && !isInAccident; group++) {
            List<String> up = members.upVoters(group);
            int voters = members.groups.get(group).size();
            if (!up.contains(pod.name + ModelCluster.DOMAIN)) {
                continue;
            }
            require(!GARBAGE_COLLECTOR.equals(actor), "the garbage collector has deleted the member " + pod.name);
            if (ROLLOUT.equals(actor)) {
                fewestVotersInRollout = Math.min(fewestVotersInRollout, voters);
            }
            require(
                    2 * (up.size() - 1) > voters || ROLLOUT.equals(actor) && voters < 3 || followsFault(),
                    actor + " has stopped " + pod.name + ", which the quorum needs");
        }
    }

    private boolean followsFault() {
        return cluster.now().isBefore(lastFault.plus(REACTION));
    }

    /**
     * The operator marks a volume as superseded before it deletes the PVC, and no longer keeps it from then on. It
     * withdraws the deletion by removing that mark.
     */
    void afterMarking(MemberChangePlan.Step step) {
        if (step instanceof MemberChangePlan.Discard(var _, var claim)
                && cluster.annotation(Annotations.CONFIRM_COPIES) != null
                && cluster.members.holdsReplica(claim.getSpec().getVolumeName())) {
            confirmed.add(claim.getSpec().getVolumeName());
        }
        confirmed.removeIf(name -> cluster.volumes.volumes.containsKey(name)
                && !VolumeLabels.hasState(cluster.volumes.volumes.get(name), VolumeLabels.State.Superseded));
    }

    void beforeDeletion(PersistentVolumeClaim claim) {
        String pod = VolumeLabels.podOf(claim);
        String volume = claim.getSpec().getVolumeName();
        StatefulSet set = cluster.workloads.sets.get(VolumeLabels.statefulSetOf(pod));
        if (volume == null || set == null || set.getSpec().getReplicas() == 0) {
            require(
                    !cluster.members.holdsReplica(volume),
                    "the PVC of the voter " + pod + " was deleted with its zone");
            return;
        }
        discarded.add(pod);
        int cell = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
        if (cell < cluster.members.groups.size()) {
            int copies = (int) cluster.members.groups.get(cell).values().stream()
                    .filter(other -> !other.equals(volume) && cluster.isBound(other))
                    .count();
            fewestCopies = Math.min(fewestCopies, copies);
        }
        if (cluster.members.holdsReplica(volume)) {
            require(
                    cluster.annotation(Annotations.CONFIRM_COPIES) != null,
                    "a copy on " + pod + " was deleted unconfirmed");
            String className =
                    set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().getStorageClassName();
            require(
                    !ModelCluster.MISTYPED_CLASS.equals(className),
                    "the copy on " + pod + " was deleted for a class that does not exist");
        }
    }

    /**
     * Checks that those of the volumes that still hold a replica exist, unless the user has confirmed their deletion.
     */
    void requireVolumes(Set<String> names) {
        names.stream()
                .filter(name -> cluster.members.holdsReplica(name) && !confirmed.contains(name))
                .forEach(name ->
                        require(cluster.volumes.volumes.containsKey(name), name + " was deleted with a replica"));
    }

    /** Checks a status that the operator has just written. */
    void afterReconciliation() {
        // After a fault, the status may report a member that is being rebuilt as degraded.
        if (cluster.looksSettled() && !isInAccident) {
            cluster.differenceFromSpec(false)
                    .filter(difference -> !(difference.endsWith("no replica")
                            && cluster.isDegraded()
                            && lastFault.isAfter(Instant.EPOCH)))
                    .ifPresent(difference -> require(false, "the pool is settled, but " + difference));
        }
        cluster.volumes.claims.values().stream()
                .filter(claim -> claim.getSpec().getVolumeName() != null
                        && !claim.getMetadata().getName().contains(PoolShape.STAND_IN))
                .filter(claim -> Member.of(cluster.pool).stream()
                        .map(Member::claim)
                        .noneMatch(claim.getMetadata().getName()::equals))
                .forEach(retained -> acceptedClasses.add(cluster.volumes.classOf(retained)));
        Set<String> classes = cluster.classes();
        if (classes.size() == 1 && cluster.members.former == null) {
            acceptedClasses.addAll(classes);
        }
        boolean isMislabelled = cluster.volumes.volumes.values().stream()
                .filter(volume ->
                        "Superseded".equals(volume.getMetadata().getLabels().get("tepui.dev/volume-state")))
                .anyMatch(volume ->
                        cluster.members.holdsReplica(volume.getMetadata().getName()));
        mislabelledTicks = isMislabelled && !cluster.hasConfirmed ? mislabelledTicks + 1 : 0;
        require(mislabelledTicks <= ModelOperator.LAG_MAX_TICKS, "a superseded volume holds a replica");
    }

    private void require(boolean holds, String failure) {
        if (!holds) {
            throw cluster.failure(failure);
        }
    }
}
