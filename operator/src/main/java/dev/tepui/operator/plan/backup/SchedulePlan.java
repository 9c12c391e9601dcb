package dev.tepui.operator.plan.backup;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupRetention;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.BackupResource;
import dev.tepui.operator.naming.BackupNames;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.observe.ObservedSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The plan for a BackupSchedule. Pure.
 *
 * <p>After an outage, only the most recent missed run is caught up. No backup starts while another is in progress; a
 * run that is missed meanwhile is caught up afterwards. A backup that the pool has permanently rejected blocks nothing.
 *
 * @param begin the backup to create now
 * @param made the scheduled time of that backup
 * @param next the time of the next run; empty while the schedule is suspended
 * @param delete the backups that are past their retention
 * @param proof the next step in verifying the newest backup
 */
public record SchedulePlan(
        Optional<Backup> begin,
        Optional<Instant> made,
        Optional<Instant> next,
        List<Backup> delete,
        VerificationPlan proof) {
    public SchedulePlan {
        delete = List.copyOf(delete);
    }

    /** @throws IllegalArgumentException when the schedule cannot be parsed, or matches no date */
    public static SchedulePlan of(ObservedSchedule observed, Instant now) {
        BackupSchedule schedule = observed.schedule();
        CronTimes times = CronTimes.of(schedule.getSpec().schedule, schedule.getSpec().timeZone);
        if (times.next(now).isEmpty()) {
            throw new IllegalArgumentException("schedule: \"" + schedule.getSpec().schedule
                    + "\" matches no date, so no backup would ever be created. Correct the day or the month.");
        }
        VerificationPlan proof = VerificationPlan.of(observed, now);
        if (Boolean.TRUE.equals(schedule.getSpec().suspend)) {
            return new SchedulePlan(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), proof);
        }
        boolean busy = observed.backups().stream().anyMatch(SchedulePlan::isInFlight);
        Optional<Instant> due = busy ? Optional.empty() : times.last(since(observed), now);
        Optional<Backup> begin = due.map(time -> BackupResource.ofSchedule(
                observed.tenancy(),
                BackupNames.scheduled(observed.name(), time),
                schedule.getSpec().tableName,
                observed.name()));
        return new SchedulePlan(begin, due, times.next(now), outdated(observed, now), proof);
    }

    /** The same plan with another step of the verification. */
    public SchedulePlan with(VerificationPlan other) {
        return new SchedulePlan(begin, made, next, delete, other);
    }

    /** Whether it creates or deletes a backup, which a wrong clock must not cause. */
    public boolean changesBackups() {
        return begin.isPresent() || !delete.isEmpty();
    }

    /** The newest backup from which the table can be restored. */
    public static Optional<Backup> newestAvailable(List<Backup> backups) {
        return backups.stream().filter(SchedulePlan::isAvailable).reduce((earlier, later) -> later);
    }

    static boolean isAvailable(Backup backup) {
        return !isTerminating(backup) && has(backup, ConditionType.READY);
    }

    private static boolean isInFlight(Backup backup) {
        return !isTerminating(backup) && !isAvailable(backup) && !isAborted(backup);
    }

    /** The pool has rejected the backup, or no longer has it. */
    private static boolean isAborted(Backup backup) {
        return has(backup, ConditionType.STALLED);
    }

    private static boolean isTerminating(Backup backup) {
        return backup.getMetadata().getDeletionTimestamp() != null;
    }

    private static boolean has(Backup backup, ConditionType type) {
        return backup.getStatus() != null
                && backup.getStatus().conditions != null
                && backup.getStatus().conditions.stream()
                        .anyMatch(condition ->
                                type.value().equals(condition.getType()) && "True".equals(condition.getStatus()));
    }

    /** Runs up to this time have been handled, or predate the schedule. */
    private static Instant since(ObservedSchedule observed) {
        Instant created = Instant.parse(observed.schedule().getMetadata().getCreationTimestamp());
        return Optional.ofNullable(observed.previousStatus().lastScheduleDateTime)
                .map(Instant::parse)
                .filter(created::isBefore)
                .orElse(created);
    }

    /**
     * The backups that are past their retention. This never includes the newest available one, because old backups are
     * all that is left if new ones fail. Nor does it include the last verified one while newer ones are unverified.
     */
    private static List<Backup> outdated(ObservedSchedule observed, Instant now) {
        BackupRetention keep = observed.schedule().getSpec().keep;
        if (keep == null) {
            return List.of();
        }
        List<Backup> available = observed.backups().reversed().stream()
                .filter(SchedulePlan::isAvailable)
                .filter(backup -> DeletionPolicy.of(backup).allowsDeletion())
                .toList();
        String verified = Boolean.TRUE.equals(observed.schedule().getSpec().verify)
                ? observed.previousStatus().lastVerifiedBackup
                : null;
        return IntStream.range(1, available.size())
                .filter(i -> keep.count() != null && i >= keep.count()
                        || keep.days() != null && isOlder(available.get(i), Duration.ofDays(keep.days()), now))
                .mapToObj(available::get)
                .filter(backup -> !backup.getMetadata().getName().equals(verified))
                .toList();
    }

    /** A resource that was recreated is younger than its backup. */
    private static boolean isOlder(Backup backup, Duration age, Instant now) {
        String created = Objects.requireNonNullElse(
                backup.getStatus().backupCreationDateTime, backup.getMetadata().getCreationTimestamp());
        return Instant.parse(created).plus(age).isBefore(now);
    }
}
