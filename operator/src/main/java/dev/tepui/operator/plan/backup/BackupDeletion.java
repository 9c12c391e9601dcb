package dev.tepui.operator.plan.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.admin.KeptState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.desired.DeletionNote;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.plan.table.TableDeletion;
import dev.tepui.operator.plan.table.TablePlan;
import dev.tepui.operator.plan.table.TenantAdmission;
import java.time.Duration;
import java.util.Optional;

/** The plan for a Backup resource that is being deleted. */
public sealed interface BackupDeletion {
    /** Release the resource: the backup or the pool does not exist, or the deletion is cascading. */
    record Gone() implements BackupDeletion {}

    /** Release the resource and keep the backup, as its deletion policy specifies. */
    record Retain(String message) implements BackupDeletion {}

    /** Wait, because the pool is unreachable. */
    record Wait(ConditionReason reason, String message) implements BackupDeletion {}

    /** The deletion is blocked until the user changes something. */
    record Blocked(ConditionReason reason, String message) implements BackupDeletion {}

    /**
     * Delete the backup in the pool.
     *
     * @param keep the request that lets the pool keep the backup; empty to delete it permanently
     */
    record Delete(PoolAccess access, String id, Optional<KeptState.Request> keep) implements BackupDeletion {}

    static BackupDeletion of(ObservedBackup observed, Duration undoPeriod) {
        if (observed.cascading()) {
            // Backups may be needed soon after a namespace or CRD is deleted, so they stay in the object store.
            return new Gone();
        }
        if (Annotations.retains(observed.backup().getMetadata().getAnnotations())) {
            return new Retain("The backup " + observed.backup().getSpec().backupName
                    + " remains in the pool because deletion-policy is retain.");
        }
        Optional<String> problem = DeletionPolicy.problem(observed.backup());
        if (problem.isPresent()) {
            return new Blocked(ConditionReason.UNKNOWN_DELETION_POLICY, problem.get());
        }
        if (observed.pool().isEmpty()
                || TenantAdmission.isDenied(Tenancy.of(observed.backup()), observed.pool())
                || isKnownAsDeleted(observed.backup())) {
            return new Gone();
        }
        if (observed.inPool().isEmpty()) {
            return observed.arn().isPresent() ? unreachable(observed) : new Gone();
        }
        return switch (observed.inPool().get()) {
            case NodeResponse.Ok<BackupState> ok -> delete(observed, ok.value(), undoPeriod);
            case NodeResponse.NotFound<BackupState> none -> new Gone();
            default -> unreachable(observed);
        };
    }

    private static BackupDeletion delete(ObservedBackup observed, BackupState state, Duration undoPeriod) {
        PoolAccess access = observed.access().orElseThrow();
        if (!undoPeriod.isPositive()
                || !BackupState.isCompleted(state.status())
                || DeletionPolicy.of(observed.backup()) == DeletionPolicy.DELETE) {
            return new Delete(access, state.id(), Optional.empty());
        }
        if (observed.pool().filter(Member::supportUndo).isEmpty()) {
            return new Blocked(ConditionReason.UNDO_UNAVAILABLE, TableDeletion.undoUnavailable(observed.poolNames()));
        }
        String note = DeletionNote.of(observed.backup()).text();
        return new Delete(
                access,
                state.id(),
                Optional.of(new KeptState.Request(
                        KeptState.Kind.BACKUP, state.id(), null, undoPeriod.toSeconds(), note, false)));
    }

    /**
     * A new pool discovers the backups of a lost pool only after some minutes. The resource may be deleted because its
     * backup appeared to be missing, and must not delete the backup that has just been discovered.
     */
    private static boolean isKnownAsDeleted(Backup backup) {
        return backup.getStatus() != null && BackupState.DELETED.equals(backup.getStatus().backupStatus);
    }

    private static Wait unreachable(ObservedBackup observed) {
        return new Wait(
                ConditionReason.POOL_UNREACHABLE,
                TablePlan.unavailable(observed.poolNames(), observed.pool().orElseThrow())
                        + " The backup is deleted when a member responds. To delete only the resource and keep the"
                        + " backup, annotate the resource with tepui.dev/deletion-policy: retain.");
    }
}
