package dev.tepui.operator.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Members restart when this number changes, so it must not change after the pool is bootstrapped. */
class InitialGroupCountTest {
    private final StoragePool pool = new StoragePool();

    InitialGroupCountTest() {
        pool.setSpec(new StoragePoolSpec());
        pool.getSpec().zones = List.of(new PoolZone("a", null));
    }

    private StoragePoolStatus settled() {
        StoragePoolStatus status = new StoragePoolStatus();
        status.poolID = "uid";
        pool.setStatus(status);
        return status;
    }

    @Test
    void shouldGiveEachCellOfANewPoolOneGroup() {
        assertThat(InitialGroupCount.of(pool)).isEqualTo(1);
        pool.getSpec().cells = 4;
        assertThat(InitialGroupCount.of(pool)).isEqualTo(4);
        pool.getSpec().replicationGroups = 5;
        assertThat(InitialGroupCount.of(pool)).isEqualTo(5);
    }

    @Test
    void shouldGiveLargeMembersMoreGroups() {
        pool.getSpec().cells = 2;

        assertThat(Stream.of("500m", "7", "8000m", "64").map(this::groupsWithCpuLimit))
                .containsExactly(2, 2, 4, 6);
    }

    private int groupsWithCpuLimit(String limit) {
        pool.getSpec().resources = new ResourceRequirementsBuilder()
                .addToLimits("cpu", new Quantity(limit))
                .build();
        return InitialGroupCount.of(pool);
    }

    @Test
    void shouldKeepTheNumberOfABootstrappedPool() {
        settled().initialReplicationGroups = 3;
        pool.getStatus().replicationGroups = 7;
        pool.getSpec().cells = 4;
        assertThat(InitialGroupCount.of(pool))
                .as("it has grown, and groups were split")
                .isEqualTo(3);
    }

    @Test
    void shouldKeepTheNumberOfAPoolBootstrappedByAnOlderOperator() {
        settled().replicationGroups = 12;
        assertThat(InitialGroupCount.of(pool)).as("replaced without the field").isEqualTo(12);
        pool.getSpec().replicationGroups = 12;
        assertThat(InitialGroupCount.of(pool))
                .as("stored with the default of then")
                .isEqualTo(12);
    }
}
