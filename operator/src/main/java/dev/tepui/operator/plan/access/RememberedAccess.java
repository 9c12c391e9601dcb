package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessFile.SessionKey;
import dev.tepui.operator.desired.AccessSecret;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * The access settings that the operator last wrote for a pool. They restore the Secret if it is deleted. They also let
 * the pool's successor accept the sessions in progress, because SDKs renew a session only when it expires.
 *
 * @param uid the UID of the StoragePool
 * @param objectStore null if the pool has none
 * @param seen the last time at which the pool existed
 */
public record RememberedAccess(String uid, PoolObjectStore objectStore, Secret settings, Instant seen) {
    public static RememberedAccess of(StoragePool pool, Secret settings, Instant now) {
        return new RememberedAccess(pool.getMetadata().getUid(), pool.getSpec().objectStore, settings, now);
    }

    /** Whether these are the settings of that pool, and not of an earlier pool with its name. */
    public boolean belongsTo(StoragePool pool) {
        return uid.equals(pool.getMetadata().getUid());
    }

    /** Whether all sessions of the pool have expired, if it has not existed since it was last seen. */
    public boolean hasExpired(Instant now) {
        return now.isAfter(seen.plus(SessionKeys.RETIREMENT));
    }

    /**
     * The session keys that a new pool with the same namespace and name inherits. Only a pool that also inherits the
     * backups gets any: otherwise the previous owner of a namespace could forge sessions for the next one.
     */
    public List<SessionKey> inheritedBy(StoragePool successor, Instant now) {
        return hasStoreOf(successor) && !hasExpired(now)
                ? AccessSecret.fileIn(settings).sessionKeys()
                : List.of();
    }

    private boolean hasStoreOf(StoragePool pool) {
        PoolObjectStore other = pool.getSpec().objectStore;
        return objectStore != null
                && other != null
                && Objects.equals(objectStore.s3(), other.s3())
                && Objects.equals(objectStore.azure(), other.azure())
                && Objects.equals(objectStore.gcs(), other.gcs())
                && Objects.equals(objectStore.volumeClaim(), other.volumeClaim());
    }
}
