package dev.tepui.operator.observe;

import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The PersistentVolumes that have a pool's label, from one list for all pools. It polls, because an informer could not
 * start without cluster-wide permissions, and would not notice when they are granted. Thread-safe.
 */
public final class VolumeInventory {
    private final KubernetesClient client;
    private final Duration maxAge;
    private final InstantSource clock;
    private final Map<String, PersistentVolume> byName = new HashMap<>();
    private Instant expiry = Instant.MIN;
    private boolean isPermitted;

    public VolumeInventory(KubernetesClient client, Duration maxAge, InstantSource clock) {
        this.client = client;
        this.maxAge = maxAge;
        this.clock = clock;
    }

    /** Empty if the operator may not list PersistentVolumes. */
    public synchronized Optional<List<PersistentVolume>> all() {
        Instant now = clock.instant();
        if (!now.isBefore(expiry)) {
            Optional<List<PersistentVolume>> listed = PersistentVolumes.ifPermitted(() -> client.persistentVolumes()
                    .withLabel(VolumeLabels.POOL)
                    .list()
                    .getItems());
            byName.clear();
            listed.ifPresent(volumes -> volumes.forEach(this::put));
            isPermitted = listed.isPresent();
            expiry = now.plus(maxAge);
        }
        return isPermitted ? Optional.of(List.copyOf(byName.values())) : Optional.empty();
    }

    /** Records a volume that has just been read or written. */
    public synchronized void put(PersistentVolume volume) {
        byName.put(volume.getMetadata().getName(), volume);
    }

    /** The volumes whose PVC is or was in a namespace; none without the permission. */
    public List<PersistentVolume> in(String namespace) {
        return all().orElse(List.of()).stream()
                .filter(volume -> VolumeSelection.isIn(namespace, volume))
                .toList();
    }
}
