package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InitialCellsTest {
    private final StoragePool pool = new StoragePool();

    InitialCellsTest() {
        pool.setSpec(new StoragePoolSpec());
        pool.setStatus(new StoragePoolStatus());
    }

    private Optional<Integer> cells() {
        return DesiredCells.initialCells(pool).map(DesiredCells::cells);
    }

    private void allow(int min, int max) {
        pool.getSpec().autoscaling = new PoolAutoscaling(min, max, null, null);
    }

    private void follow() {
        pool.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("Autoscaling")
                .withStatus("True")
                .build());
    }

    /** Records the manager and operation that wrote {@code spec.cells}, as the API server does. */
    private void writtenBy(String manager, String operation, String subresource) {
        String fields = "{\"fieldsV1\":{\"f:spec\":{\"f:cells\":{}}}}";
        ManagedFieldsEntry entry = Serialization.unmarshal(fields, ManagedFieldsEntry.class);
        entry.setManager(manager);
        entry.setOperation(operation);
        entry.setSubresource(subresource);
        pool.getMetadata().setManagedFields(List.of(entry));
    }

    @Test
    void shouldBootstrapAPoolWithItsMinimumCells() {
        assertThat(cells()).isEmpty();

        allow(2, 4);
        assertThat(cells()).contains(2);
        pool.getSpec().cells = 2;
        assertThat(cells()).isEmpty();
    }

    /** The API server replaces a number that is no longer applied with the default. */
    @Test
    void shouldKeepTheCellsWhenTheManifestOmitsThem() {
        pool.getStatus().cells = 3;
        allow(1, 4);
        assertThat(cells()).contains(3);
    }

    @Test
    void shouldLetAnAutoscaledPoolShrink() {
        pool.getStatus().cells = 3;
        follow();
        allow(1, 4);
        pool.getSpec().cells = 2;
        assertThat(cells()).isEmpty();
    }

    /** Helm removes the number, {@code kubectl replace} drops it, and a new resource on old volumes has none. */
    @Test
    void shouldDistinguishADefaultFromAChosenNumber() {
        pool.getStatus().cells = 3;
        follow();
        allow(1, 4);
        assertThat(cells()).contains(3);
        writtenBy("helm", "Update", "");
        assertThat(cells()).contains(3);

        writtenBy("tepui-autoscaling", "Update", "");
        assertThat(cells()).isEmpty();
        writtenBy("kubectl", "Update", "scale");
        assertThat(cells()).isEmpty();
    }

    @Test
    void shouldNotChangeANumberThatAManagerApplies() {
        allow(2, 4);
        writtenBy("flux", "Apply", "");
        assertThat(cells()).isEmpty();
        assertThat(DesiredCells.appliedBy(pool)).contains("flux");
    }
}
