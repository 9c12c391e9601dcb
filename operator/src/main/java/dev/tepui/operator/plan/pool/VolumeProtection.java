package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.crd.volume.VolumePatch;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.PoolContent;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides what keeps Kubernetes from deleting the PVCs and volumes of a bootstrapped pool. Pure. */
public record VolumeProtection(StoragePool pool, PoolContent content, Duration undoPeriod) {
    /** Whether Kubernetes would delete PVCs when this StatefulSet is scaled or deleted. */
    public static boolean deletesClaims(StatefulSet set) {
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null
                && (PoolStorage.DELETE.equals(policy.getWhenScaled())
                        || PoolStorage.DELETE.equals(policy.getWhenDeleted()));
    }

    /** The owners of a PVC, without those that such a StatefulSet has added. */
    public static List<OwnerReference> otherOwners(PersistentVolumeClaim claim) {
        return claim.getMetadata().getOwnerReferences().stream()
                .filter(owner -> !Set.of("Pod", "StatefulSet").contains(owner.getKind()))
                .toList();
    }

    /** Whether the pool's present tables need its volumes to outlive their PVCs. */
    public boolean isNeeded() {
        return VolumeRetention.keeps(content.content(), undoPeriod);
    }

    /** Whether a PVC with the pool's label has a volume that the pool uses or has used. */
    public boolean covers(PersistentVolumeClaim claim) {
        return claim.getSpec().getVolumeName() != null
                && (poolId().equals(VolumeLabels.get(claim, VolumeLabels.POOL_ID))
                        || Member.of(pool).stream()
                                .map(Member::claim)
                                .anyMatch(claim.getMetadata().getName()::equals));
    }

    /** Whether a volume is bound to a PVC. One from a lagging cache may have been deleted. */
    public static boolean isBound(PersistentVolume volume, PersistentVolumeClaim claim) {
        ObjectReference bound = volume.getSpec().getClaimRef();
        return bound != null
                && claim.getMetadata().getUid().equals(bound.getUid())
                && !new VolumeRetention(volume).isReleased();
    }

    /**
     * The retention of a member's volume. It is shortened only on the word of the members that use the volume, and
     * never once its PVC is being deleted.
     */
    public VolumePatch ofMember(PersistentVolumeClaim claim, PersistentVolume volume) {
        String labelled = VolumeLabels.get(volume, VolumeLabels.POOL_ID);
        Map<String, String> labels = new HashMap<>(Map.of(VolumeLabels.POOL, name()));
        if (labelled == null) {
            // These let the member's next volume supersede it, even if the pool never serves from it.
            labels.put(VolumeLabels.POOL_ID, poolId());
            labels.put(VolumeLabels.MEMBER, VolumeLabels.podOf(claim));
        }
        boolean mayShorten = content.isExact() && poolId().equals(labelled) && !claim.isMarkedForDeletion();
        VolumeRetention retention = new VolumeRetention(volume);
        // A pool that has had tables may keep deleted ones.
        Content floor = retention
                .content()
                .map(before -> mayShorten && before == Content.Protected ? Content.Tables : before)
                .orElse(Content.Empty);
        return retention.prepare(content.content().atLeast(floor), undoPeriod, labels);
    }

    /** The retention of the object store's volume, which may hold the backups of deleted tables and of other pools. */
    public VolumePatch ofObjectStore(PersistentVolume volume) {
        VolumeRetention retention = new VolumeRetention(volume);
        String owner =
                Optional.ofNullable(VolumeLabels.get(volume, VolumeLabels.POOL)).orElse(name());
        Content floor = retention.content().orElse(Content.Tables);
        return retention.prepare(content.content().atLeast(floor), undoPeriod, Map.of(VolumeLabels.POOL, owner));
    }

    private String name() {
        return pool.getMetadata().getName();
    }

    private String poolId() {
        return pool.getStatus().poolID;
    }
}
