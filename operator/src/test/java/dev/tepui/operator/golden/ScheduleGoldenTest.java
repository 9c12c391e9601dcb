package dev.tepui.operator.golden;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.VerificationTable;
import dev.tepui.operator.observe.ObservedSchedule;
import dev.tepui.operator.plan.backup.SchedulePlan;
import dev.tepui.operator.plan.backup.VerificationPlan;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.ScheduleStatusOf;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for BackupSchedules, one directory per case. Inputs: {@code in-schedule}, its backups
 * ({@code in-backups}), the verification table ({@code in-proof}), and the source table ({@code in-table}). Outputs:
 * the resources to create and delete, the status and the events.
 */
class ScheduleGoldenTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");

    @TestFactory
    Stream<DynamicTest> shouldComputePlanAndStatus() {
        return GoldenFiles.cases("schedule").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        BackupSchedule schedule = files.input("schedule", BackupSchedule.class);
        List<Backup> backups =
                files.optionalInput("backups", Backup[].class).map(List::of).orElse(List.of());
        ObservedSchedule observed = new ObservedSchedule(schedule, backups, files.optionalInput("proof", Table.class));
        Map<String, Object> outputs = new TreeMap<>();
        BackupScheduleStatus status;
        try {
            SchedulePlan plan = SchedulePlan.of(observed, NOW);
            plan.begin().ifPresent(backup -> outputs.put("backup", backup));
            outputs.put("plan", describe(plan));
            if (plan.proof() instanceof VerificationPlan.Restore restore) {
                String name = restore.backup().getMetadata().getName();
                outputs.put("proof", VerificationTable.of(schedule, name, files.input("table", Table.class)));
            }
            status = ScheduleStatusOf.compute(observed, plan, NOW);
        } catch (IllegalArgumentException invalid) {
            status = ScheduleStatusOf.invalid(observed, invalid.getMessage(), NOW);
        }
        outputs.put("status", status);
        outputs.put("events", Notice.between(schedule.getStatus(), status));
        files.check(outputs);
    }

    private static Map<String, Object> describe(SchedulePlan plan) {
        return new TreeMap<>(Map.of(
                "delete",
                plan.delete().stream()
                        .map(backup -> backup.getMetadata().getName())
                        .toList(),
                "proof",
                plan.proof().getClass().getSimpleName()));
    }
}
