package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.operator.plan.pool.NameList;
import dev.tepui.operator.plan.pool.VolumeReattachment;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Whether the volumes of a pool would outlive their PVCs. */
public final class VolumeProtectionFact {
    private static final String CONSEQUENCE = " Deleting the namespace or the PVCs may delete the data.";

    private VolumeProtectionFact() {}

    /** For an operator that cannot read or write the volumes. */
    public static Fact failed(String reason) {
        return notKept("The operator cannot set the reclaim policy of the PersistentVolumes: " + reason + ".");
    }

    /** Reports what the volumes record. Empty if none is kept. */
    public static Optional<Fact> of(List<PersistentVolume> volumes, Duration undoPeriod) {
        List<String> deleted = volumes.stream()
                .filter(PersistentVolume::isMarkedForDeletion)
                .map(volume -> volume.getMetadata().getName())
                .sorted()
                .toList();
        if (!deleted.isEmpty()) {
            return Optional.of(notKept("These PersistentVolumes have been deleted, and remain only as long as their"
                    + " PVCs: " + NameList.of(deleted) + "."));
        }
        return volumes.stream()
                .map(VolumeRetention::new)
                .filter(VolumeRetention::isKept)
                .flatMap(retention -> retention.content().stream())
                .min(Content::compareTo)
                .map(content -> Fact.isTrue(
                        ConditionType.VOLUMES_PROTECTED,
                        ConditionReason.VOLUMES_KEPT,
                        "If their PVCs are deleted, the volumes are kept "
                                + (content == Content.Protected
                                        ? "until you purge them, because a table is protected or retained."
                                        : "for " + describe(undoPeriod) + ".")));
    }

    /** The event for a new pool that has got the volumes of an earlier one. */
    public static Notice reattached(VolumeReattachment plan) {
        List<String> names = plan.reserve().stream()
                .map(volume -> volume.getMetadata().getName())
                .toList();
        return new Notice(
                false,
                "VolumesReattached",
                "Reattached the kept volumes of an earlier pool: " + NameList.of(names) + ".");
    }

    private static String describe(Duration period) {
        return period.equals(Duration.ofDays(period.toDays()))
                ? period.toDays() + "d"
                : period.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    private static Fact notKept(String cause) {
        return Fact.isFalse(ConditionType.VOLUMES_PROTECTED, ConditionReason.VOLUMES_NOT_KEPT, cause + CONSEQUENCE);
    }

    /** Adds the fact to the new status of a pool. */
    public static void addTo(StoragePoolStatus status, Fact fact, StoragePool pool, Instant now) {
        status.conditions = Conditions.add(
                status.conditions,
                pool.getStatus().conditions,
                List.of(fact),
                pool.getMetadata().getGeneration(),
                now);
    }
}
