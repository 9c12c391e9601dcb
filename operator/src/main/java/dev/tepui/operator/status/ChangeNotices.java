package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/** The events of a change of zones or volumes. */
public final class ChangeNotices {
    private ChangeNotices() {}

    /** The start or the end of a change. The condition {@code Stalled} reports one that is blocked. */
    static Optional<Notice> between(StoragePool pool, StoragePoolStatus after) {
        boolean wasActive = isActive(PoolShape.recorded(pool).orElse(null));
        PoolMembership now = after.membership;
        if (!wasActive && isActive(now)) {
            return Optional.of(new Notice(false, "ChangeStarted", now.message()));
        }
        return wasActive && now != null && now.phase() == null && !Member.areHibernated(pool)
                ? Optional.of(new Notice(false, "ChangeFinished", "The zones and volumes of the pool match its spec."))
                : Optional.empty();
    }

    private static boolean isActive(PoolMembership stateOrNull) {
        return stateOrNull != null && stateOrNull.phase() != null && stateOrNull.phase() != Phase.Blocked;
    }

    public static Notice discarded(PersistentVolumeClaim claim) {
        String volume = Optional.ofNullable(claim.getSpec().getVolumeName())
                .map(name -> " " + name)
                .orElse("");
        return new Notice(
                false,
                "ClaimDiscarded",
                "The operator deleted the PVC " + claim.getMetadata().getName()
                        + (DataVolume.isEmpty(claim)
                                ? ", which had no volume."
                                : ". The pool no longer needs its volume" + volume + "."));
    }

    public static Notice stuckPod(String sentence) {
        return new Notice(true, "PodStuck", "A member has left the pool, but its pod " + sentence);
    }
}
