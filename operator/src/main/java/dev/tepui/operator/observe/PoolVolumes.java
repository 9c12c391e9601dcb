package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.naming.Member;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is known about volumes besides the PVCs of the running members.
 *
 * @param formerClaims the PVCs of members that no longer run
 * @param supply of the class to which the volumes are changing
 * @param detached the names of the kept PersistentVolumes from which members have served, and that no PVC has now
 * @param known the namespace's PersistentVolumes that have a pool's label
 */
public record PoolVolumes(
        List<PersistentVolumeClaim> formerClaims,
        VolumeSupply supply,
        List<String> detached,
        List<PersistentVolume> known) {
    public static final PoolVolumes NONE = new PoolVolumes(List.of(), VolumeSupply.UNKNOWN, List.of(), List.of());

    /** The class of a PVC's volume, or "". Kubernetes binds a reattached volume also to a PVC of another class. */
    public String classOf(PersistentVolumeClaim claim) {
        String name = known.stream()
                .filter(volume -> VolumeSelection.names(claim, volume))
                .findFirst()
                .map(volume -> volume.getSpec().getStorageClassName())
                .orElse(claim.getSpec().getStorageClassName());
        return Objects.requireNonNullElse(name, "");
    }

    /** Compares the volumes with the PVCs, because their own phase may be outdated. */
    public static List<String> detached(
            StoragePool pool, Collection<PersistentVolumeClaim> claims, Collection<PersistentVolume> volumes) {
        Set<String> attached =
                claims.stream().map(claim -> claim.getSpec().getVolumeName()).collect(Collectors.toSet());
        return volumes.stream()
                .filter(volume -> new VolumeRetention(volume).isKept() && VolumeLabels.hasState(volume, State.InUse))
                .filter(volume -> Member.areBootstrapped(pool)
                        && pool.getStatus().poolID.equals(VolumeLabels.get(volume, VolumeLabels.POOL_ID)))
                .map(volume -> volume.getMetadata().getName())
                .filter(name -> !attached.contains(name))
                .sorted()
                .toList();
    }
}
