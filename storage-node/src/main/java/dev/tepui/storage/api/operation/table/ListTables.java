package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ListTables: lists table names in order, page by page. Uses this node's catalogue, which may be slightly stale. */
public final class ListTables implements Operation {
    /** Source: DynamoDB's limits. */
    private static final int PAGE_MAX = 100;

    private final Tables tables;

    public ListTables(Tables tables) {
        this.tables = tables;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String start = request.string("ExclusiveStartTableName");
        long limit = request.has("Limit") ? request.number("Limit") : PAGE_MAX;
        List<String> rest = tables.current().tablesOf(call.account()).stream()
                .map(Table::localName)
                .filter(name -> start == null || name.compareTo(start) > 0)
                .limit(limit + 1)
                .toList();
        List<String> names = rest.subList(0, (int) Math.min(limit, rest.size()));
        String last = names.size() < rest.size() ? names.getLast() : null;
        return CompletableFuture.completedFuture(out -> {
            out.beginObject().name("TableNames").beginArray();
            names.forEach(out::string);
            out.endArray().member("LastEvaluatedTableName", last).endObject();
        });
    }
}
