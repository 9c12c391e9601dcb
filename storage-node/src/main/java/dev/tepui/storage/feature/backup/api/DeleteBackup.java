package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** DeleteBackup: deletes an on-demand backup. */
record DeleteBackup(BackupLookup lookup, Backups backups, BackupDescription description) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String arn = call.request().string("BackupArn");
        BackupArn name = BackupArn.parse(call.scope(), arn);
        return lookup.tables()
                .latest()
                .thenCompose(catalogue -> {
                    Backup backup = lookup.find(catalogue, name);
                    if (backup != null) {
                        check(backup, arn);
                    } else if (catalogue.backups().containsKey(name.id())) {
                        throw BackupLookup.notFound(arn);
                    }
                    // A missing backup may have been deleted by an earlier attempt, which the catalogue remembers.
                    return backups.remove(name.id(), call.attempt("delete"));
                })
                .thenApply(reply -> switch (reply) {
                    case Reply.BackupIs(Backup removed) ->
                        out -> {
                            out.beginObject();
                            description.write(out, removed, "DELETED");
                            out.endObject();
                        };
                    case Reply.Rejected rejected
                    when rejected.kind() == Reply.Rejected.Kind.BACKUP_NOT_FOUND -> throw BackupLookup.notFound(arn);
                    default -> throw ApiErrorMapper.of(reply);
                });
    }

    private static void check(Backup backup, String arn) {
        if (backup.type() == Backup.Type.SYSTEM) {
            throw ApiError.validation("SYSTEM backups expire automatically and cannot be deleted: " + arn);
        }
        if (backup.status() == Backup.Status.CREATING) {
            throw ApiError.of(ApiError.Type.BACKUP_IN_USE, "Backup is being created: " + arn);
        }
    }
}
