package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.control.catalogue.Backups;
import java.util.concurrent.CompletionStage;

/** CreateBackup: starts a backup of a table. Clients poll DescribeBackup for completion. */
record CreateBackup(BackupLookup lookup, Backups backups, BackupDescription description) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return lookup.table(call, call.tableName())
                .thenCompose(table -> backups.begin(
                        lookup.tables(), table, call.request().string("BackupName"), null, call.attempt("backup")))
                .thenApply(reply -> {
                    if (reply instanceof Reply.BackupIs(var backup)) {
                        if (backup.status() == Backup.Status.FAILED) {
                            throw ApiErrorMapper.of(new Reply.Rejected(
                                    Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, backup.describeFailure()));
                        }
                        return out -> {
                            out.beginObject();
                            description.writeDetails(out, backup, "CREATING");
                            out.endObject();
                        };
                    }
                    throw ApiErrorMapper.of(reply);
                });
    }
}
