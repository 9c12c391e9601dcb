package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.TableStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class MigrationStatusOfTest {
    private static TableStatus inPhase(String phaseOrNull) {
        String migration = phaseOrNull == null ? "null" : "{\"phase\": \"" + phaseOrNull + "\"}";
        return new KubernetesSerialization().unmarshal("{\"migration\": " + migration + "}", TableStatus.class);
    }

    @Test
    void shouldWarnWhenAnOpenTableIsRolledBack() {
        assertThat(warns("Source", "CutOver", "RollingBack")).isTrue();
        assertThat(warns("Source", "CutOver", "Verifying")).isTrue();
    }

    @Test
    void shouldNotWarnOfOtherPhaseChanges() {
        assertThat(warns("Source", "CutOver", "CutOver")).isFalse();
        assertThat(warns("Source", "CutOver", null)).isFalse();
        assertThat(warns("Source", "RollingBack", "Verifying")).isFalse();
        assertThat(warns("Source", null, "Starting")).isFalse();
        assertThat(warns("Target", "CutOver", "Starting")).isFalse();
    }

    private static boolean warns(String primary, String before, String after) {
        Table table = new Table();
        table.setSpec(new TableSpec());
        table.getSpec().migration = new Migration(null, null, null, null, primary);
        table.setStatus(inPhase(before));
        return MigrationStatusOf.rollback(table, inPhase(after))
                .filter(Notice::warning)
                .isPresent();
    }
}
