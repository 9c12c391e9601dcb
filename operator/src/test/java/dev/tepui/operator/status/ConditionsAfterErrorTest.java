package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A reconcile error is reported in Ready, Reconciling and ACK.ResourceSynced, and changes no other condition. */
class ConditionsAfterErrorTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final Set<ConditionType> REPLACED =
            Set.of(ConditionType.READY, ConditionType.RECONCILING, ConditionType.PAUSED, ConditionType.RESOURCE_SYNCED);
    private static final List<Condition> ALL = Arrays.stream(ConditionType.values())
            .map(ConditionsAfterErrorTest::condition)
            .toList();

    private static Condition condition(ConditionType type) {
        return new Condition("2026-11-23T11:00:00Z", "As before.", 1L, "OfALaterRelease", "True", type.value());
    }

    private static void assertKept(List<Condition> after) {
        assertThat(after)
                .containsAll(Arrays.stream(ConditionType.values())
                        .filter(type -> !REPLACED.contains(type))
                        .map(ConditionsAfterErrorTest::condition)
                        .toList());
        assertThat(Conditions.find(after, ConditionType.READY).map(Condition::getReason))
                .contains("ReconcileError");
        assertThat(Conditions.find(after, ConditionType.PAUSED)).isEmpty();
    }

    @Test
    void shouldKeepTheConditionsOfAStoragePool() {
        StoragePool resource = new StoragePool();
        resource.setStatus(new StoragePoolStatus());
        resource.getStatus().conditions = ALL;

        assertKept(PoolStatusOf.failed(resource, "broken", NOW).conditions);
    }

    @Test
    void shouldKeepTheConditionsOfATable() {
        Table resource = new Table();
        resource.setStatus(new TableStatus());
        resource.getStatus().conditions = ALL;

        assertKept(TableStatusOf.failed(resource, "broken", NOW).conditions);
    }

    @Test
    void shouldKeepTheConditionsOfABackup() {
        Backup resource = new Backup();
        resource.setStatus(new BackupStatus());
        resource.getStatus().conditions = ALL;

        assertKept(BackupStatusOf.failed(resource, "broken", NOW).conditions);
    }

    @Test
    void shouldKeepTheConditionsOfABackupSchedule() {
        BackupSchedule resource = new BackupSchedule();
        resource.setStatus(new BackupScheduleStatus());
        resource.getStatus().conditions = ALL;

        assertKept(ScheduleStatusOf.failed(resource, "broken", NOW).conditions);
    }
}
