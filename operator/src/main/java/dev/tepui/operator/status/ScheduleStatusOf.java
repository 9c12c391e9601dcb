package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.observe.ObservedSchedule;
import dev.tepui.operator.plan.backup.SchedulePlan;
import dev.tepui.operator.plan.backup.VerificationPlan;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Computes the status of a BackupSchedule. */
public final class ScheduleStatusOf {
    /** The reasons for which a backup that is not ready yet does not count as a problem. */
    private static final Set<String> HARMLESS =
            Set.of(ConditionReason.CREATING.value(), ConditionReason.HIBERNATED.value());

    private ScheduleStatusOf() {}

    public static BackupScheduleStatus compute(ObservedSchedule observed, SchedulePlan plan, Instant now) {
        BackupScheduleStatus status = copy(observed.previousStatus());
        plan.made().ifPresent(time -> status.lastScheduleDateTime = time.toString());
        status.nextScheduleDateTime = plan.next().map(Instant::toString).orElse(null);
        SchedulePlan.newestAvailable(observed.backups()).ifPresent(newest -> {
            status.lastBackup = newest.getMetadata().getName();
            status.lastBackupDateTime = newest.getStatus().backupDateTime;
        });
        if (plan.proof() instanceof VerificationPlan.Done done) {
            status.lastProofBackup = done.backup();
            if (done.isVerified()) {
                status.lastVerifiedBackup = done.backup();
                status.lastVerifiedRestoreSeconds = done.took().toSeconds();
                status.lastVerifiedDateTime =
                        now.truncatedTo(ChronoUnit.SECONDS).toString();
            }
        }
        if (plan.proof() instanceof VerificationPlan.Failed failed) {
            status.lastProofBackup = failed.backup();
        }
        List<Fact> facts = new ArrayList<>(List.of(ready(observed)));
        verified(observed, plan.proof()).ifPresent(facts::add);
        return withConditions(status, observed.schedule(), Conditions::merge, facts, now);
    }

    /** The status of a schedule that is invalid. */
    public static BackupScheduleStatus invalid(ObservedSchedule observed, String message, Instant now) {
        BackupScheduleStatus status = copy(observed.previousStatus());
        status.nextScheduleDateTime = null;
        List<Fact> facts = List.of(
                Fact.isFalse(ConditionType.READY, ConditionReason.INVALID_SCHEDULE, message),
                Fact.isTrue(ConditionType.STALLED, ConditionReason.INVALID_SCHEDULE, message));
        return withConditions(status, observed.schedule(), Conditions::amend, facts, now);
    }

    /** The status of a schedule whose reconciliation is paused. */
    public static BackupScheduleStatus paused(ObservedSchedule observed, Instant now) {
        List<Fact> facts = new ArrayList<>();
        List<Condition> before = conditionsBefore(observed.schedule());
        Conditions.factOf(before, ConditionType.READY).ifPresent(facts::add);
        Conditions.factOf(before, ConditionType.BACKUPS_VERIFIED).ifPresent(facts::add);
        facts.add(Fact.isTrue(ConditionType.PAUSED, ConditionReason.PAUSED_BY_ANNOTATION, Fact.PAUSED));
        return withConditions(copy(observed.previousStatus()), observed.schedule(), Conditions::merge, facts, now);
    }

    /** The status of a schedule after an unexpected error. */
    public static BackupScheduleStatus failed(BackupSchedule schedule, String message, Instant now) {
        List<Fact> facts = List.of(
                Fact.isUnknown(ConditionType.READY, ConditionReason.RECONCILE_ERROR, message),
                Fact.isTrue(ConditionType.RECONCILING, ConditionReason.RECONCILE_ERROR, message));
        return withConditions(copy(schedule.getStatus()), schedule, Conditions::amendAfterError, facts, now);
    }

    /** Depends only on the latest backup. */
    private static Fact ready(ObservedSchedule observed) {
        if (Boolean.TRUE.equals(observed.schedule().getSpec().suspend)) {
            return Fact.isTrue(
                    ConditionType.READY,
                    ConditionReason.SUSPENDED,
                    "No backups are created because spec.suspend is true.");
        }
        return observed.backups().reversed().stream()
                .filter(backup -> backup.getMetadata().getDeletionTimestamp() == null)
                .findFirst()
                .flatMap(ScheduleStatusOf::problem)
                .map(message -> Fact.isFalse(ConditionType.READY, ConditionReason.BACKUP_FAILING, message))
                .orElseGet(() -> Fact.isTrue(
                        ConditionType.READY, ConditionReason.SCHEDULED, "Backups are created on schedule."));
    }

    private static Optional<String> problem(Backup last) {
        return ResourceStatus.conditionOf(last.getStatus(), ConditionType.READY)
                .filter(ready -> !Fact.Truth.TRUE.value().equals(ready.getStatus()))
                .filter(ready -> !HARMLESS.contains(ready.getReason()))
                .map(ready ->
                        "The Backup " + last.getMetadata().getName() + " is not available: " + ready.getMessage());
    }

    private static Optional<Fact> verified(ObservedSchedule observed, VerificationPlan proof) {
        if (!Boolean.TRUE.equals(observed.schedule().getSpec().verify)) {
            return Optional.empty();
        }
        // The previous result stands until the next verification ends.
        Optional<Fact> before =
                Conditions.factOf(conditionsBefore(observed.schedule()), ConditionType.BACKUPS_VERIFIED);
        if (proof instanceof VerificationPlan.Done done) {
            return Optional.of(
                    done.isVerified()
                            ? Fact.isTrue(
                                    ConditionType.BACKUPS_VERIFIED,
                                    ConditionReason.VERIFIED,
                                    "The Backup " + done.backup() + " was restored, with all of its items.")
                            : Fact.isFalse(
                                    ConditionType.BACKUPS_VERIFIED,
                                    ConditionReason.VERIFICATION_FAILED,
                                    "The Backup " + done.backup() + " was restored with " + done.found() + " of its "
                                            + done.wanted() + " items."));
        }
        if (proof instanceof VerificationPlan.Failed failed) {
            return Optional.of(Fact.isFalse(
                    ConditionType.BACKUPS_VERIFIED,
                    ConditionReason.VERIFICATION_FAILED,
                    "The Backup " + failed.backup() + " cannot be restored: " + failed.why()));
        }
        if (proof instanceof VerificationPlan.Blocked blocked) {
            return Optional.of(Fact.isFalse(ConditionType.BACKUPS_VERIFIED, blocked.reason(), blocked.message()));
        }
        return before.or(() -> Optional.of(Fact.isUnknown(
                ConditionType.BACKUPS_VERIFIED, ConditionReason.VERIFYING, "No backup has been verified yet.")));
    }

    private static BackupScheduleStatus withConditions(
            BackupScheduleStatus status,
            BackupSchedule schedule,
            StatusCopy.Update update,
            List<Fact> facts,
            Instant now) {
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(schedule);
        return StatusCopy.complete(status, schedule, update, facts, now);
    }

    private static BackupScheduleStatus copy(BackupScheduleStatus status) {
        return StatusCopy.of(status, BackupScheduleStatus.class);
    }

    private static List<Condition> conditionsBefore(BackupSchedule schedule) {
        return ResourceStatus.conditionsOf(schedule.getStatus());
    }
}
