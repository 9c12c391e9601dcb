package dev.tepui.operator.model;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** What a person, a GitOps tool or a cleanup job does to the objects of a pool, and how it is reverted. */
enum Accident {
    SCALE_TO_ZERO(cluster -> editSets(cluster, spec -> spec.setReplicas(0))),
    SCALE_UP(cluster -> editSets(cluster, spec -> spec.setReplicas(spec.getReplicas() + 1))),
    DELETE_STATEFUL_SETS(cluster -> cluster.workloads.sets.clear()),
    ORPHAN_PODS(cluster -> List.copyOf(cluster.workloads.sets.keySet()).forEach(cluster.workloads::deleteWithoutPods)),
    DELETE_PODS(Accident::deletePods),

    /** The Secret with the encryption keys, a ConfigMap or the members' Service, followed by a restart. */
    DELETE_DEPENDENCY(
            cluster -> {
                cluster.workloads.lacksDependency = true;
                deletePods(cluster);
            },
            cluster -> cluster.workloads.lacksDependency = false),

    /** Kubernetes keeps the PVCs until their pods are deleted. */
    DELETE_CLAIMS(
            cluster -> {
                List.copyOf(cluster.volumes.claims.keySet()).forEach(cluster.volumes::delete);
                cluster.run(cluster.random.nextInt(10));
                deletePods(cluster);
            },
            Accident::reattach),

    MISLABEL_CLAIMS(cluster -> List.copyOf(cluster.volumes.claims.keySet())
            .forEach(name ->
                    cluster.volumes.labelClaim(name, Map.of(VolumeLabels.STATE, State.Superseded.name()), Map.of()))),

    /** A StoragePool that is replaced, or restored from a backup of its manifest, has no status. */
    REPLACE_POOL(ModelCluster::loseCrds),

    /** Also the deletion of the CRDs. Only an uninstalled operator lets a StoragePool with tables go. */
    DELETE_POOL(ModelCluster::deletePool, ModelCluster::reapply),

    /** Also the deletion of a StoragePool together with its PVCs. */
    DELETE_NAMESPACE(ModelCluster::deleteNamespace, ModelCluster::reapply);

    /** Leaves time for the ticks before and after it. */
    private static final Duration LONGEST_PAUSE = ModelCluster.UNDO_PERIOD.minusHours(1);

    private final Consumer<ModelCluster> damage;
    private final Consumer<ModelCluster> revert;

    /** For an accident that the operator reverts. */
    Accident(Consumer<ModelCluster> damage) {
        this(damage, cluster -> {});
    }

    Accident(Consumer<ModelCluster> damage, Consumer<ModelCluster> revert) {
        this.damage = damage;
        this.revert = revert;
    }

    /**
     * Causes the accident, reverts it within the undo period, and checks that every replica still has its volume.
     *
     * @param operatorRuns false if the operator is stopped or uninstalled until the revert
     */
    void happen(ModelCluster cluster, boolean operatorRuns) {
        cluster.note("ACCIDENT " + this + (operatorRuns ? "" : " without the operator"));
        Set<String> replicas = cluster.members.volumesWithReplicas();
        cluster.operator.isRunning = operatorRuns;
        cluster.checks.isInAccident = true;
        damage.accept(cluster);
        cluster.run(cluster.random.nextInt(30));
        if (cluster.happens(50)) {
            cluster.pass(LONGEST_PAUSE);
            cluster.run(5);
        }
        cluster.checks.requireVolumes(replicas);
        revert.accept(cluster);
        if (!operatorRuns) {
            cluster.operator.isRunning = true;
            cluster.operator.restart();
        }
        cluster.run(10);
        cluster.checks.isInAccident = false;
        cluster.checks.lastFault = cluster.now();
    }

    /** Gives the StatefulSets and volumes the policies that they had in the last release that did not keep volumes. */
    static void downgrade(ModelCluster cluster) {
        editSets(cluster, spec -> spec.getPersistentVolumeClaimRetentionPolicy().setWhenScaled(PoolStorage.DELETE));
        for (PersistentVolume volume : cluster.volumes.claimed()) {
            cluster.volumes.patch(
                    new VolumeRetention(volume).prepare(VolumeLabels.Content.Tables, Duration.ZERO, Map.of()));
        }
    }

    private static void editSets(ModelCluster cluster, Consumer<StatefulSetSpec> change) {
        List.copyOf(cluster.workloads.sets.keySet()).forEach(name -> cluster.workloads.edit(name, change));
    }

    private static void deletePods(ModelCluster cluster) {
        List.copyOf(cluster.workloads.pods.keySet())
                .forEach(name -> cluster.workloads.deletePod(name, ModelChecks.FAULT));
    }

    /** Runs {@code kubectl tepui reattach} when the deleted PVCs are gone, and then the commands that it prints. */
    private static void reattach(ModelCluster cluster) {
        ModelVolumes volumes = cluster.volumes;
        cluster.runUntil(
                "the PVCs are deleted",
                () -> volumes.claims.values().stream().noneMatch(PersistentVolumeClaim::isMarkedForDeletion));
        VolumeSelection selection = VolumeSelection.of(ModelCluster.NAMESPACE, "default", null, volumes.claimed());
        boolean isTooSmall = false;
        List<String> displaced = new ArrayList<>();
        for (PersistentVolume volume : selection.selected()) {
            PersistentVolumeClaim claim = volumes.claims.get(VolumeSelection.claimOf(volume));
            if (claim == null) {
                volumes.reserve(volume);
                volumes.attach(selection.claimFor(volume, Map.of()));
            } else if (VolumeSelection.isDisplaced(volume, claim)) {
                volumes.reserve(volume);
                isTooSmall |= VolumeSelection.isTooSmall(volume, claim);
                displaced.add(VolumeLabels.podOf(claim));
            }
        }
        for (String pod : displaced) {
            if (isTooSmall) {
                cluster.workloads.deleteWithoutPods(VolumeLabels.statefulSetOf(pod));
            }
            volumes.delete(VolumeLabels.claimOf(pod));
            cluster.workloads.deletePod(pod, ModelChecks.FAULT);
        }
        if (isTooSmall) {
            boolean wasRunning = cluster.operator.isRunning;
            cluster.operator.isRunning = false;
            reattach(cluster);
            cluster.operator.isRunning = wasRunning;
        }
    }
}
