package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessFile.SessionKey;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.observe.ObservedAccess;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RememberedAccessTest {
    private static final Instant LOSS = Instant.parse("2026-12-24T08:00:00Z");
    private static final String STORE = "objectStore: {s3: {bucket: backups}}";

    private final Random random = new Random(5);

    private static StoragePool pool(String uid, String spec) {
        return new KubernetesSerialization()
                .unmarshal(
                        "metadata: {name: default, namespace: shop, uid: %s}\nspec: {%s}".formatted(uid, spec),
                        StoragePool.class);
    }

    private AccessPlan plan(StoragePool pool, Optional<RememberedAccess> remembered, Instant now) {
        ObservedAccess observed = new ObservedAccess(pool, Optional.empty(), List.of(), Optional.empty(), List.of());
        return AccessPlan.of(observed, remembered, now, count -> {
            byte[] bytes = new byte[count];
            random.nextBytes(bytes);
            return bytes;
        });
    }

    /** Whether the successor accepts the sessions of the lost pool. */
    private boolean inherits(String lostSpec, String successorSpec, Duration later) {
        StoragePool lost = pool("lost", lostSpec);
        AccessPlan before = plan(lost, Optional.empty(), LOSS);
        SessionKey old = AccessSecret.fileIn(before.settings()).sessionKeys().getFirst();

        AccessPlan after = plan(
                pool("new", successorSpec),
                Optional.of(RememberedAccess.of(lost, before.settings(), LOSS)),
                LOSS.plus(later));

        List<SessionKey> keys = AccessSecret.fileIn(after.settings()).sessionKeys();
        assertThat(keys.getFirst().key()).as("the key of new sessions").isNotEqualTo(old.key());
        return keys.contains(old);
    }

    @Test
    void shouldPassSessionKeysToASuccessorWithTheSameObjectStore() {
        assertThat(inherits(STORE, STORE, Duration.ofMinutes(59))).isTrue();
        assertThat(inherits(STORE, STORE.replace("{s3", "{recovery: {policy: Restore}, s3"), Duration.ZERO))
                .isTrue();
    }

    @Test
    void shouldNotPassSessionKeysToAnUnrelatedPoolWithTheSameName() {
        assertThat(inherits(STORE, STORE.replace("backups", "other"), Duration.ZERO))
                .isFalse();
        assertThat(inherits("authentication: Required", "authentication: Required", Duration.ZERO))
                .isFalse();
    }

    @Test
    void shouldNotPassSessionKeysAfterTheirSessionsHaveExpired() {
        assertThat(inherits(STORE, STORE, Duration.ofHours(3))).isFalse();
    }
}
