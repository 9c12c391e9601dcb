package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/**
 * Selects the PVCs of removed members to delete: all with {@code spec.storage.whenScaled: Delete}, and otherwise those
 * that hold nothing. Pure.
 */
final class SupersededClaims {
    private SupersededClaims() {}

    /** The label is not sufficient: the placement and all leaders must exclude the member now. */
    static List<PersistentVolumeClaim> toDelete(
            ObservedPool observed, CellScalingPlan scaling, MemberChangePlan change) {
        StoragePool pool = observed.pool();
        ChangeSafety safety = new ChangeSafety(observed);
        boolean deletesData = PoolStorage.DELETE.equals(pool.getSpec().storage.whenScaled());
        if (!Member.areBootstrapped(pool)
                || safety.currentPlacement().isEmpty()
                || !safety.areOnlyVoters(Member.of(pool))) {
            return List.of();
        }
        List<String> placed = observed.placedHosts().stream().map(Member::podOf).toList();
        List<String> starting =
                PoolShape.of(pool)
                        .withCells(scaling.cells())
                        .changingTo(change.status().nextZones())
                        .runningMembers()
                        .stream()
                        .map(Member::pod)
                        .toList();
        return observed.volumes().formerClaims().stream()
                .filter(claim -> !claim.isMarkedForDeletion())
                .filter(claim ->
                        deletesData ? DataVolume.isEmpty(claim) || isLabelled(claim, pool) : isUnused(claim, observed))
                .filter(claim -> !placed.contains(VolumeLabels.podOf(claim)))
                .filter(claim -> !starting.contains(VolumeLabels.podOf(claim)))
                .filter(claim -> isStopped(claim, observed))
                .toList();
    }

    /**
     * A PVC that never had a volume would give a later member the class and size of an outdated template. One for which
     * a user has selected or reserved a volume is about to get data.
     */
    private static boolean isUnused(PersistentVolumeClaim claim, ObservedPool observed) {
        return DataVolume.isEmpty(claim)
                && claim.getSpec().getSelector() == null
                && observed.volumes().known().stream()
                        .noneMatch(volume -> VolumeSelection.claimOf(volume)
                                        .equals(claim.getMetadata().getName())
                                && !new VolumeRetention(volume).isReleased());
    }

    private static boolean isLabelled(PersistentVolumeClaim claim, StoragePool pool) {
        return VolumeLabels.hasState(claim, State.Superseded)
                && pool.getStatus().poolID.equals(VolumeLabels.get(claim, VolumeLabels.POOL_ID));
    }

    /** A StatefulSet that still runs the member would create the PVC again. That of a stand-in has its own step. */
    private static boolean isStopped(PersistentVolumeClaim claim, ObservedPool observed) {
        String zone = VolumeLabels.get(claim, Labels.ZONE);
        if (zone == null || zone.equals(PoolShape.STAND_IN)) {
            return false;
        }
        StatefulSet set = observed.statefulSet(zone).orElse(null);
        return set == null
                || ZoneRollout.asFound(set).isObserved()
                        && !ZoneRollout.asFound(set).pods().contains(VolumeLabels.podOf(claim));
    }
}
