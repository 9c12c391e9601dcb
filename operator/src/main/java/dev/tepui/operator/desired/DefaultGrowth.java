package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * The bounds within which default pools manage themselves.
 *
 * @param maxVolumeSize empty for the size that the members' memory can serve
 */
public record DefaultGrowth(int maxCells, Optional<Quantity> maxVolumeSize) {
    /** Early and in large steps, because a cloud allows only a few expansions of a volume per day. */
    private static final int AT_USED_PERCENT = 60;

    private static final int BY_PERCENT = 50;

    // The figures of docs/sizing.md, as volume sizes.
    private static final long VOLUME_MIN_GIB = 25;
    private static final long VOLUME_GIB_AT_ONE_GIB = 100;
    private static final long VOLUME_GIB_PER_GIB = 250;

    /**
     * Completes a template. One that has its own autoscaling stays as it is.
     *
     * @param keepsWhenScaled whether the template specifies {@code storage.whenScaled}
     */
    void addTo(StoragePoolSpec template, boolean keepsWhenScaled) {
        if (template.autoscaling != null) {
            return;
        }
        template.autoscaling = new PoolAutoscaling(template.cells, Math.max(template.cells, maxCells), true, null);
        PoolStorage storage = template.storage;
        Quantity limit = maxVolumeSize.orElseGet(() -> servedBy(template));
        template.storage = new PoolStorage(
                storage.size(),
                storage.storageClassName(),
                keepsWhenScaled ? storage.whenScaled() : PoolStorage.DELETE,
                storage.whenLost(),
                storage.growth() == null
                        ? new PoolStorageGrowth(limit, AT_USED_PERCENT, BY_PERCENT)
                        : storage.growth());
    }

    private static Quantity servedBy(StoragePoolSpec template) {
        double memoryGib = NodeConfiguration.memoryBytes(template.resources)
                        .map(BigDecimal::doubleValue)
                        .orElse(0.0)
                / (1 << 30);
        long volumeGib = Math.round(VOLUME_GIB_AT_ONE_GIB + VOLUME_GIB_PER_GIB * (memoryGib - 1));
        return new Quantity(Long.toString(Math.max(VOLUME_MIN_GIB, volumeGib)), "Gi");
    }
}
