package dev.tepui.operator.status;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.plan.backup.BackupPlan;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Computes the status of a Backup. */
public final class BackupStatusOf {
    private BackupStatusOf() {}

    /** @param begun the pool's response, if the plan started the backup */
    public static BackupStatus compute(
            ObservedBackup observed, BackupPlan plan, Optional<NodeResponse<BackupState>> begun, Instant now) {
        Backup backup = observed.backup();
        BackupStatus status = copy(backup);
        status.setPool(Tenancy.of(observed.backup()).poolName());
        state(plan, begun).ifPresent(state -> describe(status, state, observed));
        if (plan instanceof BackupPlan.Lost || plan instanceof BackupPlan.Dismiss) {
            status.setBackupStatus(BackupState.DELETED);
        }
        status.setLastHandledReconcileAt(Annotations.reconcileRequestedAt(backup));
        return withConditions(status, backup, facts(plan, begun), now);
    }

    /** The status of a backup that is being deleted, or whose deletion is blocked. */
    public static BackupStatus deleting(Backup backup, ConditionReason reason, String message, Instant now) {
        return withConditions(copy(backup), backup, reconciling(Fact.Truth.FALSE, reason, message), now);
    }

    /** The status of a backup whose deletion is blocked until the user acts. The backup stays available. */
    public static BackupStatus deletionBlocked(Backup backup, ConditionReason reason, String message, Instant now) {
        BackupStatus status = copy(backup);
        Long generation = backup.getMetadata().getGeneration();
        status.setObservedGeneration(generation);
        status.setConditions(
                Conditions.amend(conditionsBefore(backup), Fact.ofBlockedDeletion(reason, message), generation, now));
        return status;
    }

    /** The status of a backup whose reconciliation is paused. */
    public static BackupStatus paused(Backup backup, Instant now) {
        BackupStatus status = copy(backup);
        List<Fact> facts =
                List.of(Fact.isTrue(ConditionType.PAUSED, ConditionReason.PAUSED_BY_ANNOTATION, Fact.PAUSED));
        status.setConditions(Conditions.amend(conditionsBefore(backup), facts, status.getObservedGeneration(), now));
        return status;
    }

    /** The status of a backup after an unexpected error. */
    public static BackupStatus failed(Backup backup, String message, Instant now) {
        List<Fact> facts = reconciling(Fact.Truth.UNKNOWN, ConditionReason.RECONCILE_ERROR, message);
        BackupStatus status = copy(backup);
        Long generation = backup.getMetadata().getGeneration();
        status.setObservedGeneration(generation);
        status.setConditions(Conditions.amendAfterError(conditionsBefore(backup), facts, generation, now));
        return status;
    }

    /** The events for the changes between the backup's current status and the new one. */
    public static List<Notice> notices(Backup backup, BackupStatus after) {
        return Notice.between(conditionsBefore(backup), after.getConditions());
    }

    private static Optional<BackupState> state(BackupPlan plan, Optional<NodeResponse<BackupState>> begun) {
        if (begun.isPresent() && begun.get() instanceof NodeResponse.Ok<BackupState> ok) {
            return Optional.of(ok.value());
        }
        return plan instanceof BackupPlan.Keep keep ? Optional.of(keep.state()) : Optional.empty();
    }

    private static List<Fact> facts(BackupPlan plan, Optional<NodeResponse<BackupState>> begun) {
        return switch (plan) {
            case BackupPlan.Wait wait
            when wait.reason() == ConditionReason.POOL_UNREACHABLE ->
                reconciling(Fact.Truth.UNKNOWN, wait.reason(), wait.message());
            case BackupPlan.Wait wait -> reconciling(Fact.Truth.FALSE, wait.reason(), wait.message());
            case BackupPlan.Keep keep -> of(keep.state());
            case BackupPlan.Lost lost -> stalled(ConditionReason.BACKUP_DELETED, lost.message());
            case BackupPlan.Dismiss dismiss ->
                reconciling(Fact.Truth.FALSE, ConditionReason.DELETING, "The backup was deleted in the pool.");
            case BackupPlan.Begin begin -> begun(begin, begun.orElseThrow());
        };
    }

    private static List<Fact> begun(BackupPlan.Begin begin, NodeResponse<BackupState> response) {
        return switch (response) {
            case NodeResponse.Ok<BackupState> ok -> of(ok.value());
            case NodeResponse.NotFound<BackupState> none ->
                reconciling(
                        Fact.Truth.FALSE,
                        ConditionReason.TABLE_NOT_FOUND,
                        "The pool has no table " + begin.tableName()
                                + ". The backup is created when the table exists.");
            case NodeResponse.Invalid<BackupState> invalid -> stalled(ConditionReason.REJECTED, invalid.message());
            case NodeResponse.Conflict<BackupState> conflict -> failing(conflict.message());
            case NodeResponse.Unreachable<BackupState> unreachable -> failing(unreachable.message());
        };
    }

    private static List<Fact> of(BackupState state) {
        if (state.isAvailable()) {
            String message = "The table can be restored from the backup.";
            return List.of(
                    Fact.isTrue(ConditionType.READY, ConditionReason.AVAILABLE, message),
                    Fact.isTrue(ConditionType.RESOURCE_SYNCED, ConditionReason.AVAILABLE, message));
        }
        if (BackupState.DAMAGED.equals(state.status())) {
            return stalled(
                    ConditionReason.BACKUP_DAMAGED,
                    "Objects of the backup are missing from the object store, so a restore would fail. Put them back,"
                            + " or create another backup and delete this one.");
        }
        if (BackupState.FAILED.equals(state.status())) {
            return stalled(
                    ConditionReason.BACKUP_FAILED,
                    "The backup has failed. " + state.failure() + " Create another backup, and delete this one.");
        }
        return state.failure() == null
                ? reconciling(Fact.Truth.FALSE, ConditionReason.CREATING, "The items of the table are being copied.")
                : failing(state.failure());
    }

    private static List<Fact> failing(String why) {
        return reconciling(
                Fact.Truth.FALSE,
                ConditionReason.BACKUP_FAILING,
                "The backup has not been created yet and will be retried: " + why);
    }

    private static List<Fact> reconciling(Fact.Truth ready, ConditionReason reason, String message) {
        return List.of(
                new Fact(ConditionType.READY, ready, reason, message),
                Fact.isTrue(ConditionType.RECONCILING, reason, message),
                Fact.isFalse(ConditionType.RESOURCE_SYNCED, reason, message));
    }

    private static List<Fact> stalled(ConditionReason reason, String message) {
        return List.of(
                Fact.isFalse(ConditionType.READY, reason, message),
                Fact.isTrue(ConditionType.STALLED, reason, message),
                Fact.isFalse(ConditionType.RESOURCE_SYNCED, reason, message),
                Fact.isTrue(ConditionType.TERMINAL, reason, message));
    }

    private static void describe(BackupStatus status, BackupState state, ObservedBackup observed) {
        String region = observed.pool().map(pool -> pool.getSpec().getRegion()).orElse("");
        status.setAckResourceMetadata(TableStatusOf.metadata(state.arn(), region));
        status.setBackupStatus(state.status());
        status.setBackupType(state.type());
        status.setBackupCreationDateTime(StatusTimes.text(state.createdAt()));
        status.setBackupDateTime(StatusTimes.text(state.time()));
        status.setBackupExpiryDateTime(StatusTimes.text(state.expiresAt()));
        // The counts of an incomplete backup do not describe the table.
        status.setItemCount(state.isAvailable() ? state.itemCount() : null);
        status.setBackupSizeBytes(state.isAvailable() ? state.sizeBytes() : null);
    }

    private static BackupStatus withConditions(BackupStatus status, Backup backup, List<Fact> facts, Instant now) {
        Long generation = backup.getMetadata().getGeneration();
        status.setObservedGeneration(generation);
        status.setConditions(Conditions.merge(conditionsBefore(backup), facts, generation, now));
        return status;
    }

    /** Copies the last known values, which remain if the pool reports nothing. */
    private static BackupStatus copy(Backup backup) {
        return StatusCopy.of(backup.getStatus(), BackupStatus.class);
    }

    private static List<Condition> conditionsBefore(Backup backup) {
        return Optional.ofNullable(backup.getStatus())
                .map(BackupStatus::getConditions)
                .orElse(List.of());
    }
}
