package dev.tepui.operator.plan.backup;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.VerificationTable;
import dev.tepui.operator.observe.ObservedSchedule;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** The plan for verifying a schedule's newest backup: it is restored into a separate table, whose items are counted. */
public sealed interface VerificationPlan {
    /** The statistics of a table that has just become ready may lag by up to this long. */
    Duration COUNTED_WITHIN = Duration.ofMinutes(1);

    /** Verification is disabled, or there is no new backup to verify. */
    record None() implements VerificationPlan {}

    /** Restore this backup. */
    record Restore(Backup backup) implements VerificationPlan {}

    /** Wait, because the restore is in progress or the previous verification table is being deleted. */
    record Wait(Table table) implements VerificationPlan {}

    /**
     * The backup was restored; delete the table.
     *
     * @param backup the backup's name
     * @param wanted the number of items in the backup
     * @param found the number of restored items
     * @param took the time from the creation of the table until it was ready
     */
    record Done(Table table, String backup, long wanted, long found, Duration took) implements VerificationPlan {
        public boolean isVerified() {
            return wanted == found;
        }
    }

    /**
     * The pool reported why it cannot restore the backup; delete the table.
     *
     * @param backup the backup's name
     */
    record Failed(Table table, String backup, String why) implements VerificationPlan {}

    /** The verification cannot begin until the user removes the cause that the message names. */
    record Blocked(ConditionReason reason, String message) implements VerificationPlan {
        /** Another table has the name that the verification needs. */
        public static Blocked nameInUse(String schedule) {
            return new Blocked(
                    ConditionReason.NAME_IN_USE,
                    "Backups are not verified: the verification needs the table name "
                            + VerificationTable.name(schedule)
                            + ", which another table uses. Rename the BackupSchedule, or delete that table.");
        }

        /** No Table resource provides the key schema for the restored table. */
        public static Blocked sourceMissing(String tableName) {
            return new Blocked(
                    ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                    "Backups are not verified: no Table resource of the pool has the tableName " + tableName
                            + ". Create it, or set spec.verify to false.");
        }
    }

    /** The verification is no longer needed; delete the table. */
    record Drop(Table table) implements VerificationPlan {}

    static VerificationPlan of(ObservedSchedule observed, Instant now) {
        boolean wanted = Boolean.TRUE.equals(observed.schedule().getSpec().verify);
        if (observed.proof().isPresent()) {
            return running(observed, observed.proof().get(), wanted, now);
        }
        return SchedulePlan.newestAvailable(observed.backups())
                .filter(newest -> wanted)
                .filter(newest -> !newest.getMetadata().getName().equals(observed.previousStatus().lastProofBackup))
                .<VerificationPlan>map(Restore::new)
                .orElseGet(None::new);
    }

    private static VerificationPlan running(ObservedSchedule observed, Table table, boolean wanted, Instant now) {
        if (table.getMetadata().getDeletionTimestamp() != null) {
            return new Wait(table);
        }
        String name = table.getSpec().restoreFrom.backupRef().name();
        Optional<Backup> backup = observed.backups().stream()
                .filter(candidate -> candidate.getMetadata().getName().equals(name))
                .filter(SchedulePlan::isAvailable)
                .findFirst();
        if (!wanted || backup.isEmpty()) {
            return new Drop(table);
        }
        Optional<Instant> ready = condition(table, ConditionType.READY)
                .map(Condition::getLastTransitionTime)
                .map(Instant::parse);
        if (ready.isEmpty()) {
            if (condition(table, ConditionType.STALLED)
                    .filter(stalled -> ConditionReason.NAME_IN_USE.value().equals(stalled.getReason()))
                    .isPresent()) {
                return Blocked.nameInUse(observed.name());
            }
            return condition(table, ConditionType.STALLED)
                    .filter(stalled -> ConditionReason.REJECTED.value().equals(stalled.getReason()))
                    .<VerificationPlan>map(stalled -> new Failed(table, name, stalled.getMessage()))
                    .orElseGet(() -> new Wait(table));
        }
        Long held = backup.get().getStatus().itemCount;
        Long found = table.getStatus().itemCount;
        return Objects.equals(held, found) || ready.get().plus(COUNTED_WITHIN).isBefore(now)
                ? new Done(
                        table,
                        name,
                        held,
                        found,
                        Duration.between(Instant.parse(table.getMetadata().getCreationTimestamp()), ready.get()))
                : new Wait(table);
    }

    /** The condition of this type if it is True. */
    private static Optional<Condition> condition(Table table, ConditionType type) {
        return Optional.ofNullable(table.getStatus()).map(status -> status.conditions).stream()
                .flatMap(conditions -> conditions.stream())
                .filter(condition -> type.value().equals(condition.getType()))
                .filter(condition -> "True".equals(condition.getStatus()))
                .findFirst();
    }
}
