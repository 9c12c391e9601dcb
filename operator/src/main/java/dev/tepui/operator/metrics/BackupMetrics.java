package dev.tepui.operator.metrics;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.status.Conditions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Backup gauges, computed at every scrape. {@code tepui_operator_backups} counts backups by status.
 * {@code tepui_operator_backup_schedules_age_seconds} is the age of a schedule's newest created or verified backup, as
 * the maximum over all schedules. {@code tepui_operator_backup_schedules_unproved} counts the schedules whose last
 * verification failed. The number of series does not depend on the number of resources.
 */
public final class BackupMetrics {
    /** DynamoDB's statuses, plus one for backups that the pool has not started. */
    private static final List<String> STATUSES =
            List.of("CREATING", "AVAILABLE", "DAMAGED", "FAILED", "DELETED", "PENDING");

    private BackupMetrics() {}

    /** Registers the gauges for Backups; {@code backups} supplies the cached resources. */
    public static void register(MeterRegistry registry, Supplier<Stream<Backup>> backups) {
        for (String status : STATUSES) {
            Gauge.builder(
                            "tepui.operator.backups",
                            () -> backups.get()
                                    .filter(backup -> status.equals(status(backup)))
                                    .count())
                    .description("Backup resources by backup status: CREATING, AVAILABLE, DAMAGED, FAILED, DELETED, or"
                            + " PENDING until the pool has the backup.")
                    .tags("status", status)
                    .register(registry);
        }
    }

    /** Registers the gauges for schedules; {@code schedules} supplies the cached resources. */
    public static void registerSchedules(
            MeterRegistry registry, Supplier<Stream<BackupSchedule>> schedules, Clock clock) {
        register(
                registry,
                "made",
                clock,
                () -> schedules
                        .get()
                        .filter(schedule -> !Boolean.TRUE.equals(schedule.getSpec().suspend))
                        .map(schedule -> since(schedule, status -> status.lastBackupDateTime)));
        register(
                registry,
                "verified",
                clock,
                () -> schedules
                        .get()
                        .filter(schedule -> Boolean.TRUE.equals(schedule.getSpec().verify))
                        .map(schedule -> since(schedule, status -> status.lastVerifiedDateTime)));
        Gauge.builder(
                        "tepui.operator.backup.schedules.unproved",
                        () -> schedules
                                .get()
                                .filter(schedule -> schedule.getStatus() != null)
                                .filter(schedule -> Conditions.isFalse(
                                        schedule.getStatus().conditions, ConditionType.BACKUPS_VERIFIED))
                                .count())
                .description("BackupSchedules whose last verification did not restore the complete backup.")
                .register(registry);
    }

    private static void register(MeterRegistry registry, String event, Clock clock, Supplier<Stream<Instant>> times) {
        Gauge.builder(
                        "tepui.operator.backup.schedules.age",
                        () -> times.get()
                                .map(time ->
                                        Duration.between(time, clock.instant()).toSeconds())
                                .max(Long::compare)
                                .orElse(0L))
                .description("The longest time, over all BackupSchedules, since a backup was created (event is"
                        + " \"made\") or verified (\"verified\"), or 0 without schedules.")
                .tags("event", event)
                .baseUnit("seconds")
                .register(registry);
    }

    /** The time of the last event, or the schedule's creation time if there was none. */
    private static Instant since(BackupSchedule schedule, Function<BackupScheduleStatus, String> last) {
        return Instant.parse(Optional.ofNullable(schedule.getStatus())
                .map(last)
                .orElseGet(() -> schedule.getMetadata().getCreationTimestamp()));
    }

    private static String status(Backup backup) {
        return backup.getStatus() == null || backup.getStatus().backupStatus == null
                ? "PENDING"
                : backup.getStatus().backupStatus;
    }
}
