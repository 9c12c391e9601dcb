package dev.tepui.operator.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolUpdateFilterTest {
    private final PoolUpdateFilter filter = new PoolUpdateFilter();

    @Test
    void shouldAcceptUpdatesThatTablesDependOn() {
        StoragePool before = pool(1, "True", "All members are serving.");
        StoragePool formed = pool(1, "True", "All members are serving.");
        formed.getStatus().formed = true;
        StoragePool scaled = pool(1, "True", "All members are serving.");
        scaled.getStatus().cells = 2;

        assertThat(filter.accept(before, new StoragePool())).isTrue();
        assertThat(filter.accept(pool(2, "True", "All members are serving."), before))
                .isTrue();
        assertThat(filter.accept(pool(1, "Unknown", "No member responds to the operator."), before))
                .isTrue();
        assertThat(filter.accept(formed, before)).isTrue();
        assertThat(filter.accept(scaled, before)).isTrue();
        assertThat(filter.accept(pool(1, "False", "11 of 12"), pool(1, "False", "10 of 12")))
                .isTrue();
    }

    @Test
    void shouldIgnoreWhichMembersAreRestarting() {
        StoragePool before = pool(1, "True", "All members are serving.");
        StoragePool after = pool(1, "True", "The pool is serving without default-a-0.");
        after.getStatus().observedGeneration = 1L;
        after.getStatus().groupsWithLeader = 11;

        assertThat(filter.accept(after, before)).isFalse();
    }

    private static StoragePool pool(long generation, String ready, String message) {
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder().withGeneration(generation).build());
        StoragePoolStatus status = new StoragePoolStatus();
        status.conditions = List.of(new ConditionBuilder()
                .withType("Ready")
                .withStatus(ready)
                .withMessage(message)
                .build());
        pool.setStatus(status);
        return pool;
    }
}
