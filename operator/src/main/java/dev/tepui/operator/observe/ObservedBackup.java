package dev.tepui.operator.observe;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.AckResourceMetadata;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import java.util.List;
import java.util.Optional;

/**
 * The state of a Backup as observed at the start of a reconcile.
 *
 * @param pool its specified or default pool, if that exists
 * @param access the connection details for the pool; empty if it does not exist or has no token yet
 * @param inPool the pool's response about the backup; empty if the pool was not queried because it has no supported
 *     version, or because the deletion is cascading
 * @param cascading whether the Backup is being deleted with its namespace or its CRD
 */
public record ObservedBackup(
        Backup backup,
        PoolNames poolNames,
        Optional<StoragePool> pool,
        Optional<PoolAccess> access,
        Optional<NodeResponse<BackupState>> inPool,
        boolean cascading) {

    public String uid() {
        return backup.getMetadata().getUid();
    }

    /** Whether the pool is unreachable and the backup is complete. There is then nothing to do or report. */
    public boolean isAvailableInUnreachablePool() {
        return inPool.filter(NodeResponse.Unreachable.class::isInstance).isPresent()
                && backup.getStatus() != null
                && BackupState.isCompleted(backup.getStatus().backupStatus);
    }

    /** The ARN of the resource's backup; empty until it has one. */
    public Optional<String> arn() {
        return arnOf(backup);
    }

    /** See {@link #arn()}. */
    public static Optional<String> arnOf(Backup backup) {
        return Optional.ofNullable(Annotations.backupArn(backup))
                .or(() -> Optional.ofNullable(backup.getStatus())
                        .map(status -> status.ackResourceMetadata)
                        .map(AckResourceMetadata::arn));
    }

    /** Finds a resource's backup among all backups of its pool. */
    public static NodeResponse<BackupState> find(Backup backup, NodeResponse<List<BackupState>> all) {
        return switch (all) {
            case NodeResponse.Ok<List<BackupState>> ok ->
                ok.value().stream()
                        .filter(state -> arnOf(backup)
                                .map(arn -> arn.equals(state.arn()))
                                .orElseGet(() -> backup.getMetadata().getUid().equals(state.resource())))
                        .findFirst()
                        .<NodeResponse<BackupState>>map(NodeResponse.Ok::new)
                        .orElseGet(NodeResponse.NotFound::new);
            default -> new NodeResponse.Unreachable<>(all.describe());
        };
    }
}
