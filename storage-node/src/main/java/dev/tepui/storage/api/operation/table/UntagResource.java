package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TagsJson;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** UntagResource: removes tags from a table, ignoring those that it does not have. The response has no body. */
public final class UntagResource implements Operation {
    private final TableLookup tables;
    private final Provisioning provisioning;

    public UntagResource(TableLookup tables, Provisioning provisioning) {
        this.tables = tables;
        this.provisioning = provisioning;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String arn = call.request().string("ResourceArn");
        String name = call.scope().taggedTable(arn);
        List<String> keys = call.request().stringList("TagKeys");
        if (keys.isEmpty()) {
            throw ApiError.validation("Atleast one Tag Key needs to be provided as Input.");
        }
        keys.forEach(TagsJson::checkNotReserved);
        TableChange change = TableChange.ofTags(List.of(), keys);
        return tables.findForChange(call, name).thenCompose(table -> {
            if (table == null) {
                throw ApiError.resourceArnNotFound(arn);
            }
            UpdateTable.checkPossible(table, change);
            return provisioning.update(table, change, call.attempt("change")).thenApply(changed -> out -> {});
        });
    }
}
