package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TimeToLiveJson;
import java.util.concurrent.CompletionStage;

/** UpdateTimeToLive: enables or disables the expiry of a table's items, through the operator where there is one. */
public final class UpdateTimeToLive implements Operation {
    /**
     * DescribeTimeToLive reports ENABLED while the groups still index the existing items. A client that then changes
     * the setting waits this long for them, instead of being rejected at once.
     */
    private static final long ENABLING_WAIT_MILLIS = 10_000;

    private final TableLookup tables;
    private final Provisioning provisioning;

    public UpdateTimeToLive(TableLookup tables, Provisioning provisioning) {
        this.tables = tables;
        this.provisioning = provisioning;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        TimeToLiveSpecification wanted = TimeToLiveJson.read(call.request());
        return tables.await(
                        name, table -> table.timeToLive().status() != TimeToLive.Status.ENABLING, ENABLING_WAIT_MILLIS)
                .thenCompose(enabled -> update(call, name, wanted));
    }

    private CompletionStage<ResponseBody> update(Call call, String name, TimeToLiveSpecification wanted) {
        return tables.findForChange(call, name).thenCompose(table -> {
            if (table == null) {
                throw ApiError.tableNotFound(name);
            }
            TableChange change = TableChange.of(wanted);
            UpdateTable.checkPossible(table, change);
            return provisioning.update(table, change, call.attempt("change")).thenApply(changed -> out -> {
                out.beginObject();
                TimeToLiveJson.write(out, wanted);
                out.endObject();
            });
        });
    }
}
