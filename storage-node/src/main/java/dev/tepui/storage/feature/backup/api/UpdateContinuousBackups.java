package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.ContinuousBackupsJson;
import java.util.concurrent.CompletionStage;

/** UpdateContinuousBackups: enables or disables point-in-time recovery, through the operator if there is one. */
record UpdateContinuousBackups(
        BackupLookup lookup, Backups backups, Provisioning provisioning, ContinuousBackupsDescription description)
        implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        ContinuousBackupsSpecification wanted = ContinuousBackupsJson.readUpdate(call.request());
        return lookup.table(call, call.tableName()).thenCompose(table -> {
            if (!wanted.enabled() && !table.continuousBackups().enabled()) {
                return description.of(table);
            }
            String obstacle = wanted.enabled() ? backups.unavailableReason() : null;
            if (obstacle != null) {
                throw ApiError.of(ApiError.Type.CONTINUOUS_BACKUPS_UNAVAILABLE, obstacle);
            }
            return provisioning
                    .update(table, TableChange.of(wanted), call.attempt("change"))
                    .thenCompose(description::of);
        });
    }
}
