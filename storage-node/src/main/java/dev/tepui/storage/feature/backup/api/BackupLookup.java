package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Finds tables and backups in the latest catalogue. Thread-safe. */
record BackupLookup(Tables tables, LongSupplier epochMillis) {
    /** Finds a table. Fails with the backup operations' error if it does not exist yet. */
    CompletionStage<Table> table(Call call, String name) {
        return tables.latest().thenApply(catalogue -> {
            Table table = catalogue.get(name);
            if (!isVisible(table)) {
                throw ApiError.backupTableNotFound(name);
            }
            call.table(name);
            return table;
        });
    }

    /** Whether the backup operations consider the table to exist. */
    static boolean isVisible(Table tableOrNull) {
        return tableOrNull != null
                && tableOrNull.status() != Table.Status.CREATING
                && tableOrNull.status() != Table.Status.LOADING;
    }

    /** Finds the backup that a request's BackupArn refers to. Fails if there is none. */
    CompletionStage<Backup> backup(Call call) {
        String arn = call.request().string("BackupArn");
        BackupArn name = BackupArn.parse(call.scope(), arn);
        return tables.latest().thenApply(catalogue -> {
            Backup backup = find(catalogue, name);
            if (backup == null) {
                throw notFound(arn);
            }
            return backup;
        });
    }

    /** Null if there is no such backup. */
    Backup find(Catalogue catalogue, BackupArn arn) {
        Backup backup = catalogue.backups().get(arn.id());
        boolean isIt = backup != null && backup.table().name().equals(arn.table()) && !hasExpired(backup);
        return isIt ? backup : null;
    }

    /** Whether the backup has expired, even if it has not been deleted yet. */
    boolean hasExpired(Backup backup) {
        return backup.hasExpired(epochMillis.getAsLong());
    }

    static ApiError notFound(String arn) {
        return ApiError.of(ApiError.Type.BACKUP_NOT_FOUND, "Backup not found: " + arn);
    }
}
