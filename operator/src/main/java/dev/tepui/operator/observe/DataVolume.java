package dev.tepui.operator.observe;

import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.crd.volume.VolumeSelection;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A volume that may hold the data of a pool's member.
 *
 * @param object the kind and name of its PVC, or of the PersistentVolume if that has no PVC
 * @param released whether its PVC was deleted, so that a new PVC of the same name would get another volume
 * @param kept whether the operator keeps it, so that the deletion of its PVC can be undone
 * @param pool the newest record on the pool's volumes; empty if an earlier release has left them
 */
public record DataVolume(
        String object, String zone, int cell, boolean released, boolean kept, Optional<PoolRecord> pool) {

    /**
     * Finds the volumes of a pool, ordered by PVC name. A volume that a member would mount hides the released volumes
     * that the member had before. Volumes that are superseded, or that the pool's record does not need, are omitted.
     *
     * @param created when the StoragePool was created. A released volume that is younger and has no pool's ID was
     *     discarded empty, when the spec was corrected
     * @param volumes the PersistentVolumes whose claim reference is in the pool's namespace
     */
    public static List<DataVolume> among(
            PoolNames pool, Instant created, List<PersistentVolumeClaim> claims, List<PersistentVolume> volumes) {
        List<PersistentVolume> retained = volumes.stream()
                .filter(volume -> isRetained(volume, created))
                .filter(volume -> VolumeLabels.claimPattern(pool.name())
                        .matcher(VolumeSelection.claimOf(volume))
                        .matches())
                .filter(volume -> !isOfAnotherPool(pool, volume))
                .toList();
        List<PersistentVolumeClaim> filled = claims.stream()
                .filter(claim -> !claim.isMarkedForDeletion() && !isEmpty(claim) && !isOfAnotherWorkload(pool, claim))
                .toList();
        Optional<PoolRecord> newest = PoolRecord.newest(Stream.<HasMetadata>concat(retained.stream(), filled.stream())
                .filter(volume -> !VolumeLabels.hasState(volume, State.Superseded))
                .flatMap(volume -> PoolRecord.of(volume).stream()));
        Map<String, DataVolume> found = new TreeMap<>();
        for (PersistentVolume volume : retained) {
            String name = VolumeSelection.claimOf(volume);
            boolean released = isReleased(volume);
            of(pool, name, volume, newest)
                    .ifPresent(next -> found.merge(name, next, (one, other) -> released ? one : other));
        }
        claims.stream()
                .filter(claim -> isOfAnotherWorkload(pool, claim))
                .forEach(claim -> found.remove(claim.getMetadata().getName()));
        for (PersistentVolumeClaim claim : filled) {
            String name = claim.getMetadata().getName();
            Optional<DataVolume> displaced = retained.stream()
                    .filter(volume -> isDisplacedBy(claim, volume))
                    .flatMap(volume -> of(pool, name, volume, newest).stream())
                    .map(DataVolume::asReleased)
                    .findFirst();
            found.compute(
                    name,
                    (same, volume) ->
                            displaced.or(() -> of(pool, name, claim, newest)).orElse(null));
        }
        return List.copyOf(found.values());
    }

    /** After its PVC was deleted, a member gets an empty volume, which has the data only once it has served. */
    private static boolean isDisplacedBy(PersistentVolumeClaim claim, PersistentVolume volume) {
        return VolumeSelection.isDisplaced(volume, claim) && VolumeLabels.hasState(volume, State.InUse);
    }

    private static boolean isReleased(HasMetadata object) {
        return object instanceof PersistentVolume volume
                && volume.getSpec().getClaimRef().getUid() != null;
    }

    private static boolean isRetained(PersistentVolume volume, Instant created) {
        boolean discarded = volume.isMarkedForDeletion()
                || isReleased(volume)
                        && (new VolumeRetention(volume).content().equals(Optional.of(Content.Empty))
                                || VolumeLabels.get(volume, VolumeLabels.POOL_ID) == null
                                        && Instant.parse(volume.getMetadata().getCreationTimestamp())
                                                .isAfter(created));
        return !discarded && "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
    }

    private static boolean isOfAnotherPool(PoolNames pool, PersistentVolume volume) {
        String label = VolumeLabels.get(volume, VolumeLabels.POOL);
        return label != null && !label.equals(pool.name());
    }

    /** Whether a PVC has never had a volume, and has no data source. */
    public static boolean isEmpty(PersistentVolumeClaim claim) {
        String volume = claim.getSpec().getVolumeName();
        boolean pending = claim.getStatus() == null
                || claim.getStatus().getPhase() == null
                || "Pending".equals(claim.getStatus().getPhase());
        boolean filled =
                claim.getSpec().getDataSource() != null || claim.getSpec().getDataSourceRef() != null;
        return pending && !filled && (volume == null || volume.isEmpty());
    }

    /** Empty until the PVC is bound. */
    public static Optional<Quantity> capacityOf(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getCapacity())
                .map(sizes -> sizes.get("storage"));
    }

    static boolean isExpanding(PersistentVolumeClaim claim) {
        return capacityOf(claim)
                .filter(size -> size.compareTo(VolumeLabels.requestedSize(claim)) < 0)
                .isPresent();
    }

    /** A StatefulSet labels its PVCs. A PVC without labels may have been restored from a snapshot by hand. */
    private static boolean isOfAnotherWorkload(PoolNames pool, PersistentVolumeClaim claim) {
        Map<String, String> labels = claim.getMetadata().getLabels();
        return labels != null && !labels.isEmpty() && !pool.name().equals(labels.get(Labels.POOL));
    }

    /** Empty unless the PVC's name is a {@link PoolNames#dataClaim} of the pool, and the pool needs the volume. */
    private static Optional<DataVolume> of(
            PoolNames pool, String claim, HasMetadata object, Optional<PoolRecord> newest) {
        String poolId = VolumeLabels.get(object, VolumeLabels.POOL_ID);
        boolean isNeeded = !VolumeLabels.hasState(object, State.Superseded)
                && newest.stream()
                        .allMatch(known -> (poolId == null ? !isReleased(object) : poolId.equals(known.poolID()))
                                && known.pods(pool.name()).stream()
                                        .map(VolumeLabels::claimOf)
                                        .anyMatch(claim::equals));
        String description = object.getKind() + " " + object.getMetadata().getName();
        return Optional.of(VolumeLabels.claimPattern(pool.name()).matcher(claim))
                .filter(name -> isNeeded && name.matches())
                .map(name -> new DataVolume(
                        description,
                        name.group(1),
                        Integer.parseInt(name.group(2)),
                        isReleased(object),
                        object instanceof PersistentVolume volume && new VolumeRetention(volume).isKept(),
                        newest));
    }

    private DataVolume asReleased() {
        return new DataVolume(object, zone, cell, true, kept, pool);
    }
}
