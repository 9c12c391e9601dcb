package dev.tepui.operator.plan.pool;

import static dev.tepui.crd.volume.VolumeLabels.requestedSize;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.MemberRoom;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The plan for the size of a pool's volumes. Unless they shrink ({@link VolumeGoal}), all get the size of the largest,
 * because the members of a cell hold the same data and cells should be balanced. A StatefulSet's claim template is
 * immutable, so it keeps the initial size, and PVCs created from it are expanded as soon as they are bound. Unbound
 * PVCs are ignored, because Kubernetes rejects their expansion and a PVC that is waiting for a node implies nothing
 * about the others.
 *
 * @param size the desired size of every volume
 * @param expand the patches to apply to PVCs that request less, or whose larger request is withdrawn
 * @param expanding the sorted names of the PVCs whose volume is still smaller
 * @param waitsFor the cluster's message about volumes that it cannot expand yet; usually empty
 */
public record VolumeSizePlan(
        Quantity size, List<PersistentVolumeClaim> expand, List<String> expanding, Optional<String> waitsFor) {
    private static final BigDecimal MEBIBYTE = BigDecimal.valueOf(1 << 20);
    private static final BigDecimal PERCENT = BigDecimal.valueOf(100);
    /** The conditions of a PVC that describe an expansion, errors first. */
    private static final List<String> RESIZE_CONDITIONS =
            List.of("ControllerResizeError", "NodeResizeError", "FileSystemResizePending", "Resizing");

    private static final String BOUND = "Bound";

    public static VolumeSizePlan decide(ObservedPool observed) {
        List<PersistentVolumeClaim> claims = observed.claims().values().stream()
                .filter(VolumeSizePlan::isBound)
                .toList();
        VolumeGoal goal = new VolumeGoal(observed);
        Quantity size = goal.shrinks() ? observed.pool().getSpec().storage.size() : size(observed, goal, claims);
        // Kubernetes lets a request decrease only while it stays above the capacity.
        List<PersistentVolumeClaim> patches = claims.stream()
                .filter(claim -> !goal.isIncreaseUnrecorded())
                .filter(claim -> isLess(requestedSize(claim), size)
                        || isLess(size, requestedSize(claim)) && isExpanding(claim, size))
                .map(claim -> expanded(claim, size))
                .toList();
        List<PersistentVolumeClaim> expanding =
                claims.stream().filter(claim -> isExpanding(claim, size)).toList();
        return new VolumeSizePlan(
                size,
                patches,
                expanding.stream().map(claim -> claim.getMetadata().getName()).toList(),
                expanding.stream().flatMap(claim -> message(claim).stream()).findFirst());
    }

    /** Whether the volumes are expanded automatically when they are full. */
    public boolean canGrow(PoolStorageGrowth growthOrNull) {
        return growthOrNull != null && isLess(size, growthOrNull.limit());
    }

    private static Quantity size(ObservedPool observed, VolumeGoal goal, List<PersistentVolumeClaim> claims) {
        PoolStorage storage = observed.pool().getSpec().storage;
        Quantity size = storage.size();
        for (PersistentVolumeClaim claim : claims) {
            Quantity kept = goal.keepsRequest(claim) ? requestedSize(claim) : granted(claim);
            size = isLess(size, kept) ? kept : size;
        }
        Quantity largest = size;
        PoolStorageGrowth growth = storage.growth();
        // The disk usage of a member whose expansion is still in progress is not meaningful.
        boolean settled = claims.stream()
                .noneMatch(claim -> isLess(requestedSize(claim), largest) || isExpanding(claim, largest));
        boolean grows = growth != null
                && settled
                && isLess(largest, growth.limit())
                && observed.statuses().stream()
                        .anyMatch(node -> new MemberRoom(observed, node).needsExpansion(growth.atUsedPercent()));
        return grows ? next(largest, growth) : largest;
    }

    static boolean isBound(PersistentVolumeClaim claim) {
        return claim.getStatus() != null && BOUND.equals(claim.getStatus().getPhase());
    }

    private static Quantity next(Quantity size, PoolStorageGrowth growth) {
        BigDecimal bytes = size.getNumericalAmount()
                .multiply(BigDecimal.valueOf(100L + growth.byPercent()))
                .divide(PERCENT, 0, RoundingMode.CEILING);
        BigDecimal mebibytes = bytes.divide(MEBIBYTE, 0, RoundingMode.CEILING);
        Quantity larger = new Quantity(mebibytes.toPlainString(), "Mi");
        return isLess(growth.limit(), larger) ? growth.limit() : larger;
    }

    /** Contains only the size and the PVC's UID, so that it does not apply to a recreated PVC with the same name. */
    private static PersistentVolumeClaim expanded(PersistentVolumeClaim claim, Quantity size) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", size)
                .endResources()
                .endSpec()
                .build();
    }

    /** Whether the volume exists and is smaller than the desired size. */
    private static boolean isExpanding(PersistentVolumeClaim claim, Quantity size) {
        return DataVolume.capacityOf(claim)
                .filter(capacity -> isLess(capacity, size))
                .isPresent();
    }

    private static Optional<String> message(PersistentVolumeClaim claim) {
        if (claim.getStatus().getConditions() == null) {
            return Optional.empty();
        }
        return claim.getStatus().getConditions().stream()
                .filter(condition -> RESIZE_CONDITIONS.contains(condition.getType()))
                .sorted(Comparator.comparing(condition -> RESIZE_CONDITIONS.indexOf(condition.getType())))
                .map(condition -> condition.getMessage())
                .filter(message -> message != null && !message.isBlank())
                .findFirst();
    }

    /** The part of its request that a PVC has received. An unbound PVC will receive all of it. */
    static Quantity granted(PersistentVolumeClaim claim) {
        return DataVolume.capacityOf(claim)
                .filter(capacity -> isLess(capacity, requestedSize(claim)))
                .orElse(requestedSize(claim));
    }

    static boolean isLess(Quantity one, Quantity other) {
        return one.getNumericalAmount().compareTo(other.getNumericalAmount()) < 0;
    }
}
