package dev.tepui.crd.volume;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Selects the PersistentVolumes that the members of a pool had when their PVCs or their namespace were deleted.
 *
 * @param name the name of the pool
 * @param pool the newest record on the volumes; empty if the operator has not labelled them
 * @param selected the volume of each member that has one
 * @param others the pool's volumes that are superseded, or belong to another pool of the same name
 * @param ambiguous the PVCs that have had several volumes, of which the last cannot be determined
 */
public record VolumeSelection(
        String name,
        Optional<PoolRecord> pool,
        List<PersistentVolume> selected,
        List<PersistentVolume> others,
        List<String> ambiguous) {

    /**
     * A later volume that has never served is empty if the PVCs of a running pool were deleted. The first of those
     * volumes may have got its replicas just before. A PVC has one volume at a time, so its last unlabelled volume is
     * the one whose phase changed last.
     */
    private static final Comparator<PersistentVolume> PREFERENCE = Comparator.comparing(VolumeSelection::hasServed)
            .thenComparing(volume -> VolumeLabels.generation(volume) > 0)
            .thenComparingInt(volume -> (hasServed(volume) ? 1 : -1) * VolumeLabels.generation(volume))
            .thenComparing(volume -> isLabelled(volume) ? Instant.EPOCH : releaseTime(volume));

    /** @param poolId null for the pool that has used the name last */
    public static VolumeSelection of(String namespace, String name, String poolId, List<PersistentVolume> all) {
        List<PersistentVolume> own = all.stream()
                .filter(volume -> belongsTo(volume, namespace, name))
                .toList();
        Optional<PoolRecord> pool = PoolRecord.newest(own.stream()
                .flatMap(volume -> PoolRecord.of(volume).stream())
                .filter(found -> poolId == null || poolId.equals(found.poolID())));
        Map<String, List<PersistentVolume>> byClaim = own.stream()
                .filter(volume -> !VolumeLabels.hasState(volume, VolumeLabels.State.Superseded))
                .filter(volume -> pool.map(known -> mayBeCurrent(volume, known, name))
                        .orElse(poolId == null && !isLabelled(volume)))
                .collect(Collectors.groupingBy(VolumeSelection::claimOf, TreeMap::new, Collectors.toList()));
        List<PersistentVolume> selected = new ArrayList<>();
        List<String> ambiguous = new ArrayList<>();
        byClaim.forEach((claim, volumes) -> {
            PersistentVolume last = Collections.max(volumes, PREFERENCE);
            if (volumes.stream()
                            .filter(volume -> PREFERENCE.compare(volume, last) == 0)
                            .count()
                    > 1) {
                ambiguous.add(claim);
            } else {
                selected.add(last);
            }
        });
        return new VolumeSelection(
                name,
                pool,
                selected,
                own.stream().filter(volume -> !selected.contains(volume)).toList(),
                ambiguous);
    }

    /** A volume that was bound just before the deletion has no labels yet. */
    private static boolean mayBeCurrent(PersistentVolume volume, PoolRecord pool, String name) {
        boolean isOfPool = isLabelled(volume)
                ? pool.poolID().equals(VolumeLabels.get(volume, VolumeLabels.POOL_ID))
                : releaseTime(volume).getEpochSecond() >= pool.epochMillis() / 1_000;
        return isOfPool && pool.pods(name).stream().map(VolumeLabels::claimOf).anyMatch(claimOf(volume)::equals);
    }

    private static boolean hasServed(PersistentVolume volume) {
        return VolumeLabels.hasState(volume, VolumeLabels.State.InUse);
    }

    private static boolean isLabelled(PersistentVolume volume) {
        return VolumeLabels.get(volume, VolumeLabels.POOL_ID) != null;
    }

    /** Whether the PVC of a volume is or was in a namespace. */
    public static boolean isIn(String namespace, PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return claim != null && namespace.equals(claim.getNamespace());
    }

    /** Whether a PVC has or requests a volume. */
    public static boolean names(PersistentVolumeClaim claim, PersistentVolume volume) {
        return volume.getMetadata().getName().equals(claim.getSpec().getVolumeName());
    }

    /** Whether a StatefulSet has replaced the PVC of a kept volume with one from which the member has never served. */
    public static boolean isDisplaced(PersistentVolume volume, PersistentVolumeClaim claim) {
        String poolId = VolumeLabels.get(claim, VolumeLabels.POOL_ID);
        return claimOf(volume).equals(claim.getMetadata().getName())
                && !names(claim, volume)
                && new VolumeRetention(volume).isKept()
                && !VolumeLabels.hasState(claim, VolumeLabels.State.InUse)
                && (poolId == null || poolId.equals(VolumeLabels.get(volume, VolumeLabels.POOL_ID)));
    }

    /** Whether a PVC asks for more than a volume has, as those of a StatefulSet do during an expansion. */
    public static boolean isTooSmall(PersistentVolume volume, PersistentVolumeClaim claim) {
        return capacity(volume).compareTo(VolumeLabels.requestedSize(claim)) < 0;
    }

    /** The name of the PVC that a volume was bound to. */
    public static String claimOf(PersistentVolume volume) {
        return volume.getSpec().getClaimRef().getName();
    }

    /**
     * Returns the PVC that takes the place of a selected volume's earlier one, because a PVC from the StatefulSet's
     * template would not bind a volume of another class or size. Requires a {@link #pool}.
     */
    public PersistentVolumeClaim claimFor(PersistentVolume volume, Map<String, String> moreLabels) {
        Map<String, String> annotations = own(volume.getMetadata().getAnnotations());
        Quantity size = Optional.ofNullable(annotations.get(VolumeLabels.REQUESTED_SIZE))
                .map(Quantity::new)
                .or(() -> Optional.ofNullable(pool.orElseThrow().membership().size()))
                .filter(requested -> requested.compareTo(capacity(volume)) < 0)
                .orElse(capacity(volume));
        String claim = claimOf(volume);
        String zone = claim.substring(VolumeLabels.claimOf(name).length() + 1, claim.lastIndexOf('-'));
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(volume.getSpec().getClaimRef().getNamespace())
                .withName(claim)
                .withLabels(own(volume.getMetadata().getLabels()))
                .addToLabels(moreLabels)
                .addToLabels(VolumeLabels.POOL, name)
                .addToLabels(VolumeLabels.ZONE, zone)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(
                        Objects.requireNonNullElse(volume.getSpec().getStorageClassName(), ""))
                .withVolumeName(volume.getMetadata().getName())
                .withNewResources()
                .addToRequests("storage", size)
                .endResources()
                .endSpec()
                .build();
    }

    private static Quantity capacity(PersistentVolume volume) {
        return volume.getSpec().getCapacity().get("storage");
    }

    private static Map<String, String> own(Map<String, String> entries) {
        Map<String, String> own = new TreeMap<>(entries);
        own.keySet().removeIf(key -> !key.startsWith("tepui.dev/"));
        own.keySet().removeAll(List.of(VolumeLabels.CONTENT, VolumeLabels.UNDO_PERIOD, VolumeLabels.RECLAIM_POLICY));
        return own;
    }

    private static boolean belongsTo(PersistentVolume volume, String namespace, String pool) {
        String label = VolumeLabels.get(volume, VolumeLabels.POOL);
        return isIn(namespace, volume)
                && !volume.isMarkedForDeletion()
                && (label == null || label.equals(pool))
                && VolumeLabels.claimPattern(pool).matcher(claimOf(volume)).matches();
    }

    private static Instant releaseTime(PersistentVolume volume) {
        return Optional.ofNullable(volume.getStatus())
                .map(PersistentVolumeStatus::getLastPhaseTransitionTime)
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
    }
}
