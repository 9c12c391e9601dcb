package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolStatusOfTest {
    /** Tables request point-in-time recovery only while the pool reports an object store. */
    @Test
    void shouldKeepTheObjectStoreConditionWhilePaused() {
        StoragePool pool = new StoragePool();
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("ObjectStoreReachable")
                .withStatus("True")
                .withReason("Reachable")
                .withMessage("All members can reach the object store.")
                .withLastTransitionTime("2026-11-23T11:00:00Z")
                .build());

        assertThat(PoolStatusOf.paused(pool, Instant.EPOCH).conditions)
                .extracting(Condition::getType)
                .containsExactly("Paused", "ObjectStoreReachable");
    }

    @Test
    void shouldKeepAllFieldsWhileThePoolIsNotObserved() {
        StoragePool pool = new KubernetesSerialization()
                .unmarshal("status: {poolID: id, archive: {rpoSeconds: 30}, autoscaling: {}}", StoragePool.class);

        List<StoragePoolStatus> statuses = List.of(
                PoolStatusOf.paused(pool, Instant.EPOCH),
                PoolStatusOf.blocked(pool, ConditionReason.TABLES_REMAIN, "Tables remain.", Instant.EPOCH),
                PoolStatusOf.failed(pool, "The request timed out.", Instant.EPOCH));

        assertThat(statuses)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("conditions")
                .containsOnly(pool.getStatus());
        assertThat(pool.getStatus().conditions).isNullOrEmpty();
    }

    @Test
    void shouldKeepTheEncryptionConditionWhilePaused() {
        StoragePool pool = new StoragePool();
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("EncryptedAtRest")
                .withStatus("True")
                .withReason("FilesEncrypted")
                .withMessage("All files are encrypted.")
                .withLastTransitionTime("2026-12-24T08:00:00Z")
                .build());

        assertThat(PoolStatusOf.paused(pool, Instant.EPOCH).conditions)
                .extracting(Condition::getType)
                .contains("EncryptedAtRest");
    }
}
