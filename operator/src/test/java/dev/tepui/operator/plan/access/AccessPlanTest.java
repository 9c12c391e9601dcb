package dev.tepui.operator.plan.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ActiveTenant;
import dev.tepui.operator.observe.ObservedAccess;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccessPlanTest {
    @Test
    void shouldAcceptAnAudienceForEachServiceOfThePool() {
        StoragePool pool = new KubernetesSerialization()
                .unmarshal("metadata: {namespace: platform, name: shared, uid: one}\nspec: {}", StoragePool.class);
        var tenant = new ActiveTenant(new Tenancy(PoolNames.of(pool), "shop"), "111111111111", Set.of("default"));
        var observed = new ObservedAccess(pool, Optional.empty(), List.of(), Optional.empty(), List.of(tenant));

        AccessPlan plan = AccessPlan.of(observed, Optional.empty(), Instant.EPOCH, byte[]::new);

        assertThat(AccessSecret.fileIn(plan.settings()).audiences())
                .containsExactly("tepui.dev/shared.platform", "tepui.dev/default.shop");
    }
}
