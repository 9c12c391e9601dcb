package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TimeToLiveJson;
import java.util.concurrent.CompletionStage;

/** DescribeTimeToLive: whether items of a table expire, and by which attribute. */
public final class DescribeTimeToLive implements Operation {
    private final TableLookup tables;

    public DescribeTimeToLive(TableLookup tables) {
        this.tables = tables;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        return tables.findLatest(call, name).thenApply(table -> {
            if (table == null) {
                throw ApiError.tableNotFound(name);
            }
            return out -> {
                out.beginObject();
                TimeToLiveJson.write(out, table.timeToLive());
                out.endObject();
            };
        });
    }
}
