package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.ObjectStoreClaim;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.NamespaceVolumes;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Undoes the deletion of PVCs, by giving a new StoragePool the kept volumes of the last pool with its name. Pure.
 *
 * @param reserve the volumes to reserve for the next PVC with the name of their last one, before the PVCs are created
 * @param claims the members' PVCs to create
 */
public record VolumeReattachment(List<PersistentVolume> reserve, List<PersistentVolumeClaim> claims) {
    /** Empty if no volume is detached, or if a user has to choose. {@link PoolHold} then reports the volumes. */
    public static Optional<VolumeReattachment> decide(StoragePool pool, NamespaceVolumes found) {
        PoolNames names = PoolNames.of(pool);
        VolumeSelection selection = VolumeSelection.of(names.namespace(), names.name(), null, found.volumes());
        List<PersistentVolume> detached = selection.selected().stream()
                .filter(volume -> found.claimOf(volume).isEmpty())
                .toList();
        boolean isWanted =
                RecoverySettings.policy(pool) != RecoveryPolicy.Skip && !Annotations.ignoresEarlierVolumes(pool);
        if (!isWanted
                || selection.pool().isEmpty()
                || !selection.ambiguous().isEmpty()
                || detached.stream().noneMatch(volume -> new VolumeRetention(volume).isKept())) {
            return Optional.empty();
        }
        List<PersistentVolume> retained = detached.stream()
                .filter(volume -> new VolumeRetention(volume).isRetained())
                .toList();
        List<PersistentVolume> reserve = new ArrayList<>(objectStoreVolume(pool, found));
        reserve.addAll(retained);
        return Optional.of(new VolumeReattachment(
                reserve,
                retained.stream()
                        .map(volume -> selection.claimFor(volume, Labels.ofPool(names)))
                        .toList()));
    }

    /** The user's manifests create its PVC. One that has already got another volume keeps that. */
    private static List<PersistentVolume> objectStoreVolume(StoragePool pool, NamespaceVolumes found) {
        Optional<String> name = Optional.ofNullable(pool.getSpec().objectStore)
                .map(PoolObjectStore::volumeClaim)
                .map(ObjectStoreClaim::claimName);
        List<PersistentVolume> kept = found.volumes().stream()
                .filter(volume -> name.equals(Optional.of(VolumeSelection.claimOf(volume))))
                .filter(volume -> new VolumeRetention(volume).isKept() && new VolumeRetention(volume).isReleased())
                .filter(volume -> found.claimOf(volume).stream()
                        .allMatch(claim -> DataVolume.isEmpty(claim) || VolumeSelection.names(claim, volume)))
                .toList();
        return kept.size() == 1 ? kept : List.of();
    }
}
