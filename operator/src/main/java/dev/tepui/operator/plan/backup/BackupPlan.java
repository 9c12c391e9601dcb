package dev.tepui.operator.plan.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.plan.table.TablePlan;
import dev.tepui.operator.plan.table.TenantAdmission;
import java.util.Optional;

/**
 * The plan for a Backup resource. A backup is created only once: a backup that fails or disappears is never recreated,
 * because it would hold a different recovery point under the same name.
 */
public sealed interface BackupPlan {
    /** Nothing can be done now. */
    record Wait(ConditionReason reason, String message) implements BackupPlan {}

    /** Create the backup in the pool. */
    record Begin(PoolAccess access, String tableName, String name, String resource) implements BackupPlan {}

    /** The backup exists in the pool, or is being created. */
    record Keep(BackupState state) implements BackupPlan {}

    /** The backup was deleted in the pool. */
    record Lost(String message) implements BackupPlan {}

    /** The backup was deleted in the pool, and the operator had created the resource, so delete the resource too. */
    record Dismiss() implements BackupPlan {}

    static BackupPlan of(ObservedBackup observed) {
        String pool = observed.poolNames().name();
        Optional<TablePlan.Wait> obstacle =
                TenantAdmission.obstacle(Tenancy.of(observed.backup()), observed.pool(), observed.access());
        if (obstacle.isPresent()) {
            return new Wait(obstacle.get().reason(), obstacle.get().message());
        }
        if (observed.pool().isEmpty()) {
            return new Wait(ConditionReason.POOL_NOT_FOUND, "There is no StoragePool " + pool + " in this namespace.");
        }
        if (observed.inPool().isEmpty()) {
            return new Wait(
                    ConditionReason.POOL_NOT_READY,
                    TablePlan.unavailable(observed.poolNames(), observed.pool().get()));
        }
        return switch (observed.inPool().get()) {
            case NodeResponse.Ok<BackupState> ok -> new Keep(ok.value());
            case NodeResponse.NotFound<BackupState> none -> missing(observed);
            default -> waitForPool(observed);
        };
    }

    private static Wait waitForPool(ObservedBackup observed) {
        return observed.pool().filter(Member::areHibernated).isPresent()
                ? new Wait(
                        ConditionReason.HIBERNATED,
                        "The pool " + observed.poolNames().name()
                                + " is hibernated. The backup is created when the pool resumes.")
                : new Wait(
                        ConditionReason.POOL_UNREACHABLE,
                        TablePlan.unreachable(observed.poolNames()).message());
    }

    /** A total loss removes the backups in progress, and so does an abort before pool version 16. */
    private static boolean isAborted(Backup backup) {
        return Annotations.backupArn(backup) == null
                && backup.getStatus() != null
                && BackupState.CREATING.equals(backup.getStatus().backupStatus);
    }

    private static BackupPlan missing(ObservedBackup observed) {
        if (observed.arn().isEmpty()) {
            return new Begin(
                    observed.access().orElseThrow(),
                    observed.backup().getSpec().tableName,
                    observed.backup().getSpec().backupName,
                    observed.uid());
        }
        if (isAborted(observed.backup())) {
            return new Lost(
                    "The backup was aborted or lost before it was complete, and the table's state at its request can no"
                            + " longer be produced. Create another Backup, and delete this resource.");
        }
        return Labels.isManagedByOperator(observed.backup())
                ? new Dismiss()
                : new Lost(
                        "The backup no longer exists: it was deleted through the DynamoDB API or with its pool. Delete"
                                + " this resource. For a new backup, create another Backup.");
    }
}
