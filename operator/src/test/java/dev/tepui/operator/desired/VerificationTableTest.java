package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationTableTest {
    /** A user who wants to keep the items copies the manifest, including its labels, and renames the copy. */
    @Test
    void shouldNotMistakeACopyForTheVerificationTable() {
        BackupSchedule schedule = new BackupSchedule();
        schedule.getMetadata().setName("nightly");
        schedule.getMetadata().setNamespace("shop");
        schedule.setSpec(new BackupScheduleSpec());
        Table original = new Table();
        original.setSpec(new TableSpec());
        original.getSpec().keySchema = List.of();
        original.getSpec().attributeDefinitions = List.of();

        Table proof = VerificationTable.of(schedule, "nightly-20261123-0230", original);
        assertThat(VerificationTable.isOf(schedule, proof)).isTrue();

        proof.getMetadata().setName("rescued");
        assertThat(VerificationTable.isOf(schedule, proof)).isFalse();
    }
}
