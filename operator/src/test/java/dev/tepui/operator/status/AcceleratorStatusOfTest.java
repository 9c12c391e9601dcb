package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolAccelerator;
import dev.tepui.crd.v1alpha1.PoolAcceleratorStatus;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the DAX endpoint is published. A client that connects too early would find members that do not serve DAX. */
class AcceleratorStatusOfTest {
    private static final PoolAcceleratorStatus SERVED =
            new PoolAcceleratorStatus("dax://default.shop.svc.cluster.local:8111");

    private final StoragePool pool = pool();

    private static StoragePool pool() {
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("default")
                .build());
        pool.setSpec(new StoragePoolSpec());
        pool.getSpec().zones = List.of(new PoolZone("a", null));
        pool.getSpec().accelerator = new PoolAccelerator(null, null);
        return pool;
    }

    /** @param updateRevision differs from {@code old} while pods restart */
    private static StatefulSet members(StoragePool pool, String updateRevision) {
        NodeDefaults defaults = new NodeDefaults(
                "image", List.of(), "http://operator", "", new PoolEgress(null, null, null), PodIds.OF_IMAGE);
        return new StatefulSetBuilder(DesiredPool.of(pool, defaults, DesiredTls.NONE, Map.of(), List.of())
                        .statefulSets()
                        .getFirst())
                .withNewStatus()
                .withCurrentRevision("old")
                .withUpdateRevision(updateRevision)
                .endStatus()
                .build();
    }

    private PoolAcceleratorStatus statusWith(StatefulSet... members) {
        Map<String, StatefulSet> found = members.length == 0 ? Map.of() : Map.of("default-a", members[0]);
        return AcceleratorStatusOf.compute(
                new ObservedPool(
                        pool,
                        found,
                        Map.of(),
                        false,
                        Optional.empty(),
                        Map.of(),
                        List.of(),
                        Map.of(),
                        PoolVolumes.NONE,
                        List.of(),
                        ObservedGrowth.NONE),
                DesiredTls.NONE);
    }

    @Test
    void shouldPublishTheEndpointWhenAllMembersServeDax() {
        assertThat(statusWith(members(pool, "old"))).isEqualTo(SERVED);
    }

    @Test
    void shouldPublishNothingUntilAllMembersHaveRestarted() {
        StoragePool before = pool();
        before.getSpec().accelerator = null;

        assertThat(statusWith()).isNull();
        assertThat(statusWith(members(before, "old"))).isNull();
        assertThat(statusWith(members(pool, "new"))).isNull();
    }

    @Test
    void shouldKeepTheEndpointDuringUnrelatedRestarts() {
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().accelerator = SERVED;

        assertThat(statusWith(members(pool, "new"))).isEqualTo(SERVED);
    }

    @Test
    void shouldRemoveTheEndpointWhenDaxIsDisabled() {
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().accelerator = SERVED;
        pool.getSpec().accelerator = new PoolAccelerator(false, null);

        assertThat(statusWith(members(pool, "old"))).isNull();
    }
}
