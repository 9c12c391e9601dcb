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
        status.pool = Tenancy.of(observed.backup()).poolName();
        state(plan, begun).ifPresent(state -> describe(status, state, observed));
        if (plan instanceof BackupPlan.Lost || plan instanceof BackupPlan.Dismiss) {
            status.backupStatus = BackupState.DELETED;
        }
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(backup);
        return StatusCopy.complete(status, backup, Conditions::merge, facts(plan, begun), now);
    }

    /** The status of a backup that is being deleted, or whose deletion is blocked. */
    public static BackupStatus deleting(Backup backup, ConditionReason reason, String message, Instant now) {
        return StatusCopy.complete(
                copy(backup), backup, Conditions::merge, Fact.ofProgress(Fact.Truth.FALSE, reason, message), now);
    }

    /** The status of a backup whose deletion is blocked until the user acts. The backup stays available. */
    public static BackupStatus deletionBlocked(Backup backup, ConditionReason reason, String message, Instant now) {
        return StatusCopy.complete(
                copy(backup), backup, Conditions::amend, Fact.ofBlockedDeletion(reason, message), now);
    }

    /** The status of a backup whose reconciliation is paused. */
    public static BackupStatus paused(Backup backup, Instant now) {
        return StatusCopy.paused(copy(backup), now);
    }

    /** The status of a backup after an unexpected error. */
    public static BackupStatus failed(Backup backup, String message, Instant now) {
        List<Fact> facts = Fact.ofProgress(Fact.Truth.UNKNOWN, ConditionReason.RECONCILE_ERROR, message);
        return StatusCopy.complete(copy(backup), backup, Conditions::amendAfterError, facts, now);
    }

    private static Optional<BackupState> state(BackupPlan plan, Optional<NodeResponse<BackupState>> begun) {
        return begun.flatMap(NodeResponse::result)
                .or(() -> plan instanceof BackupPlan.Keep keep ? Optional.of(keep.state()) : Optional.empty());
    }

    private static List<Fact> facts(BackupPlan plan, Optional<NodeResponse<BackupState>> begun) {
        return switch (plan) {
            case BackupPlan.Wait wait
            when wait.reason() == ConditionReason.POOL_UNREACHABLE ->
                Fact.ofProgress(Fact.Truth.UNKNOWN, wait.reason(), wait.message());
            case BackupPlan.Wait wait -> Fact.ofProgress(Fact.Truth.FALSE, wait.reason(), wait.message());
            case BackupPlan.Keep keep -> of(keep.state());
            case BackupPlan.Lost lost -> Fact.ofRejection(ConditionReason.BACKUP_DELETED, lost.message());
            case BackupPlan.Dismiss dismiss ->
                Fact.ofProgress(Fact.Truth.FALSE, ConditionReason.DELETING, "The backup was deleted in the pool.");
            case BackupPlan.Begin begin -> begun(begin, begun.orElseThrow());
        };
    }

    private static List<Fact> begun(BackupPlan.Begin begin, NodeResponse<BackupState> response) {
        return switch (response) {
            case NodeResponse.Ok<BackupState> ok -> of(ok.value());
            case NodeResponse.NotFound<BackupState> none ->
                Fact.ofProgress(
                        Fact.Truth.FALSE,
                        ConditionReason.TABLE_NOT_FOUND,
                        "The pool has no table " + begin.tableName()
                                + ". The backup is created when the table exists.");
            case NodeResponse.Invalid<BackupState> invalid ->
                Fact.ofRejection(ConditionReason.REJECTED, invalid.message());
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
            return Fact.ofRejection(
                    ConditionReason.BACKUP_DAMAGED,
                    "Objects of the backup are missing from the object store, so a restore would fail. Put them back,"
                            + " or create another backup and delete this one.");
        }
        if (BackupState.FAILED.equals(state.status())) {
            return Fact.ofRejection(
                    ConditionReason.BACKUP_FAILED,
                    "The backup has failed. " + state.failure() + " Create another backup, and delete this one.");
        }
        return state.failure() == null
                ? Fact.ofProgress(
                        Fact.Truth.FALSE, ConditionReason.CREATING, "The items of the table are being copied.")
                : failing(state.failure());
    }

    private static List<Fact> failing(String why) {
        return Fact.ofProgress(
                Fact.Truth.FALSE,
                ConditionReason.BACKUP_FAILING,
                "The backup has not been created yet and will be retried: " + why);
    }

    private static void describe(BackupStatus status, BackupState state, ObservedBackup observed) {
        String region = observed.pool().map(pool -> pool.getSpec().region).orElse("");
        status.ackResourceMetadata = TableStatusOf.metadata(state.arn(), region);
        status.backupStatus = state.status();
        status.backupType = state.type();
        status.backupCreationDateTime = StatusTimes.text(state.createdAt());
        status.backupDateTime = StatusTimes.text(state.time());
        status.backupExpiryDateTime = StatusTimes.text(state.expiresAt());
        // The counts of an incomplete backup do not describe the table.
        status.itemCount = state.isAvailable() ? state.itemCount() : null;
        status.backupSizeBytes = state.isAvailable() ? state.sizeBytes() : null;
    }

    /** Copies the last known values, which remain if the pool reports nothing. */
    private static BackupStatus copy(Backup backup) {
        return StatusCopy.of(backup.getStatus(), BackupStatus.class);
    }
}
