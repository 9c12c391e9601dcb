package dev.tepui.operator.observe;

import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The PVCs of a namespace, and the PersistentVolumes whose PVC is or was in it.
 *
 * @param volumes none if the operator may not list them
 */
public record NamespaceVolumes(List<PersistentVolumeClaim> claims, List<PersistentVolume> volumes) {
    static final NamespaceVolumes NONE = new NamespaceVolumes(List.of(), List.of());

    /** Bypasses the caches, because an informer that lags would report that there are none. */
    static NamespaceVolumes read(String namespace, KubernetesClient client) {
        return new NamespaceVolumes(
                client.persistentVolumeClaims().inNamespace(namespace).list().getItems(),
                PersistentVolumes.ifPermitted(
                                () -> PersistentVolumes.list(volume -> VolumeSelection.isIn(namespace, volume), client))
                        .orElse(List.of()));
    }

    /** See {@link DataVolume#among}. */
    public List<DataVolume> of(PoolNames pool, Instant created) {
        return DataVolume.among(pool, created, claims, volumes);
    }

    /** The PVC that has the name of a volume's last one. It may have another volume. */
    public Optional<PersistentVolumeClaim> claimOf(PersistentVolume volume) {
        return claims.stream()
                .filter(claim -> claim.getMetadata().getName().equals(VolumeSelection.claimOf(volume)))
                .findFirst();
    }
}
