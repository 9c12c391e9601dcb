package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** RestoreTableFromBackup: creates a table with the items of a backup. */
record RestoreTableFromBackup(
        BackupLookup lookup, Backups backups, BackupDescription description, RestoreRequestHandler restoring)
        implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return lookup.backup(call).thenCompose(backup -> {
            String arn = description.arn(backup);
            if (backup.status() == Backup.Status.CREATING) {
                throw ApiError.of(ApiError.Type.BACKUP_IN_USE, "Backup is being created: " + arn);
            }
            String obstacle = backups.unavailableReason();
            if (obstacle != null) {
                // The operation has no better error type for an unreadable backup.
                throw ApiError.of(ApiError.Type.BACKUP_NOT_FOUND, "Backup cannot be read: " + arn + ". " + obstacle);
            }
            return restoring.restore(
                    call,
                    backup.table().definition(),
                    new RestoreSource(arn, null, null, 0),
                    new RestoreSummary(arn, description.tables().arn(backup.table()), backup.atMillis()));
        });
    }
}
