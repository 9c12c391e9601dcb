package dev.tepui.storage.api.insights;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** Finds the table and the global secondary index of a request. Fails with ResourceNotFoundException without them. */
record InsightsLookup(Tables tables) {
    /** The table in the latest catalogue. */
    CompletionStage<Table> latest(Call call, String indexOrNull) {
        String name = call.tableName();
        return tables.latest().thenApply(catalogue -> checked(call, catalogue.get(name), indexOrNull));
    }

    /** The table as the first attempt of a change saw it. */
    CompletionStage<Table> forChange(Call call, String indexOrNull) {
        return tables.seenBy(call.attempt("look"), call.tableName())
                .thenApply(table -> checked(call, table, indexOrNull));
    }

    private static Table checked(Call call, Table tableOrNull, String indexOrNull) {
        if (tableOrNull == null) {
            throw ApiError.tableNotFound(call.tableName());
        }
        call.table(tableOrNull.name());
        if (indexOrNull != null
                && tableOrNull.definition().globalIndexes().stream()
                        .noneMatch(index -> index.name().equals(indexOrNull))) {
            throw ApiError.resourceNotFound("Requested resource not found: Index: " + indexOrNull
                    + " not found for table: " + tableOrNull.name());
        }
        return tableOrNull;
    }
}
