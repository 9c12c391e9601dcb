package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** DescribeTable: a table's definition, status and statistics. */
public final class DescribeTable implements Operation {
    private final TableLookup tables;
    private final Groups groups;
    private final TableDescription description;

    public DescribeTable(TableLookup tables, Groups groups, TableDescription description) {
        this.tables = tables;
        this.groups = groups;
        this.description = description;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        return tables.find(call, name).thenCompose(table -> {
            if (table == null) {
                throw ApiError.tableNotFound(name);
            }
            RestoreSummary restore = tables.restoreOf(table);
            return TableDescription.statistics(groups, table).thenApply(statistics -> out -> {
                out.beginObject().name("Table");
                description.write(out, table, statusOf(table), statistics, restore);
                out.endObject();
            });
        });
    }

    /** A table keeps serving while a stream, index or replica is added or removed, and is reported as UPDATING. */
    private static String statusOf(Table table) {
        boolean isSettled = table.consumers().areClientChangesSettled()
                && table.consumers().replicas().isSettled();
        boolean updating = table.status() == Table.Status.ACTIVE && !isSettled;
        return updating ? "UPDATING" : table.status().shown();
    }
}
