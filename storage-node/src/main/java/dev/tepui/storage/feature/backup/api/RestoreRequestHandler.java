package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation.ResponseBody;
import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.api.operation.table.TableDescription;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RestoredTableJson;
import java.util.concurrent.CompletionStage;

/** Creates the target table of a restore request, through the operator if there is one. */
record RestoreRequestHandler(Tables tables, Provisioning provisioning, TableDescription description) {
    /**
     * Starts the restore and responds with the new table.
     *
     * @param source the definition of the source table
     * @param from the location of its items
     * @param summary the source as it is reported to the client
     */
    CompletionStage<ResponseBody> restore(
            Call call, TableDefinition source, RestoreSource from, RestoreSummary summary) {
        description.encryption().check(call.request(), "SSESpecificationOverride");
        TableDefinition requested = RestoredTableJson.definition(source, call.request());
        TableDefinition definition = requested.withName(call.account().qualify(requested.name()));
        return provisioning
                .restore(definition, from, call.attempt("restore"))
                .exceptionally(failure -> {
                    throw rejection(definition.name(), failure);
                })
                .thenApply(table -> {
                    call.table(table.name());
                    description.encryption().record(table, call.request(), "SSESpecificationOverride");
                    return out -> {
                        out.beginObject().name("TableDescription");
                        description.write(out, table, "CREATING", TableDescription.Statistics.NONE, summary);
                        out.endObject();
                    };
                });
    }

    /** Restores have their own errors for a table name that is in use. */
    private RuntimeException rejection(String name, Throwable failure) {
        ApiError error = ApiErrorMapper.toApiError(failure).orElse(null);
        if (error == null || error.type() != ApiError.Type.RESOURCE_IN_USE) {
            return error == null ? new IllegalStateException("cannot restore table " + name, failure) : error;
        }
        Catalogue catalogue = tables.current();
        Table table = catalogue.get(name);
        RestoreSummary running = table == null ? null : RestoreSummary.of(catalogue, table);
        if (running == null) {
            return ApiError.of(ApiError.Type.TABLE_ALREADY_EXISTS, error.getMessage());
        }
        return ApiError.of(
                ApiError.Type.TABLE_IN_USE,
                running.backupArn() == null
                        ? "Table is in the process of being created: " + name
                        : "Table: " + name + " is already being restored from backup: " + running.backupArn());
    }
}
