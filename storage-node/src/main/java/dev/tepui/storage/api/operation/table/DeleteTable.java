package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** DeleteTable: starts deleting a table, through the operator where there is one. */
public final class DeleteTable implements Operation {
    private final TableLookup tables;
    private final Provisioning provisioning;
    private final TableDescription description;
    private final ReplicaUpdater replicas;

    public DeleteTable(
            TableLookup tables, Provisioning provisioning, TableDescription description, ReplicaUpdater replicas) {
        this.tables = tables;
        this.provisioning = provisioning;
        this.description = description;
        this.replicas = replicas;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        return tables.findForChange(call, name).thenCompose(table -> {
            check(table, name);
            return replicas.checkNotNeeded(table)
                    .thenCompose(spare -> provisioning.delete(table, call.attempt("delete")))
                    .thenApply(deleted -> {
                        replicas.announceDeletion(table, call.fence());
                        return out -> {
                            out.beginObject().name("TableDescription");
                            description.writeDeleted(out, deleted);
                            out.endObject();
                        };
                    });
        });
    }

    private static void check(Table table, String name) {
        if (table == null) {
            throw ApiError.tableNotFound(name);
        }
        TableLookup.checkActive(table);
        boolean isBusy = table.consumers().indexes().all().stream()
                .anyMatch(index -> index.definition() instanceof VectorIndex && !index.isActive());
        if (isBusy) {
            throw ApiError.resourceInUse("Attempt to change a resource which is still in use: Cannot delete table while"
                    + " indexes are being created, updated, or deleted.");
        }
        if (table.definition().options().simple().deletionProtection()) {
            throw ApiError.validation("Resource cannot be deleted as it is currently protected against deletion. "
                    + "Disable deletion protection first.");
        }
    }
}
