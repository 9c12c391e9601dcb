package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.KeptState;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeptStatusOfTest {
    private static final StoragePool POOL = new KubernetesSerialization().unmarshal("""
            metadata: {namespace: platform, name: shared}
            status:
              tenants:
                - {namespace: shop, accountID: "111", state: Active}
                - {namespace: shop, accountID: "222", state: Retired}
                - {namespace: web, state: Denied}
            """, StoragePool.class);
    private static final Tenancy OWNER = Tenancy.ofOwner(PoolNames.of(POOL));

    private static KeptState kept(String id, String account, Double evictedAt) {
        return new KeptState(KeptState.Kind.TABLE, id, "orders", "orders", account, null, 1, 2, evictedAt, null);
    }

    @Test
    void shouldShowATenantOnlyItsPresentAccount() {
        List<KeptState> all =
                List.of(kept("own", null, null), kept("present", "111", null), kept("earlier", "222", null));

        assertThat(KeptStatusOf.list(POOL, OWNER, all).entries())
                .extracting(KeptList.Entry::tenant)
                .containsExactly(null, "shop", "shop");
        assertThat(KeptStatusOf.list(POOL, new Tenancy(OWNER.pool(), "shop"), all)
                        .entries())
                .extracting(KeptList.Entry::id)
                .containsExactly("present");
        assertThat(KeptStatusOf.list(POOL, new Tenancy(OWNER.pool(), "web"), all)
                        .entries())
                .isEmpty();
    }

    @Test
    void shouldReportAnEvictionOnce() {
        KeptList before = KeptStatusOf.list(POOL, OWNER, List.of(kept("id", "111", null)));
        KeptList after = KeptStatusOf.list(POOL, OWNER, List.of(kept("id", "111", 1.5)));

        assertThat(KeptStatusOf.evictions(Optional.empty(), before)).isEmpty();
        assertThat(KeptStatusOf.evictions(Optional.of(before), after))
                .singleElement()
                .extracting(Notice::message)
                .asString()
                .contains("orders of the namespace shop");
        assertThat(KeptStatusOf.evictions(KeptList.in(after.toConfigMap("platform")), after))
                .isEmpty();
    }
}
