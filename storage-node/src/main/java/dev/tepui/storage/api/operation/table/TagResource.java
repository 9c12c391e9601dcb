package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TagsJson;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** TagResource: adds tags to a table or overwrites their values. The response has no body. */
public final class TagResource implements Operation {
    private final TableLookup tables;
    private final Provisioning provisioning;

    public TagResource(TableLookup tables, Provisioning provisioning) {
        this.tables = tables;
        this.provisioning = provisioning;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String arn = call.request().string("ResourceArn");
        String name = call.scope().taggedTable(arn);
        List<Tag> tags = TagsJson.readNew(call.request());
        if (tags.isEmpty()) {
            throw ApiError.validation("Atleast one Tag needs to be provided as Input.");
        }
        TableChange change = TableChange.ofTags(tags, List.of());
        return tables.findForChange(call, name).thenCompose(table -> {
            if (table == null) {
                throw ApiError.resourceArnNotFound(arn);
            }
            UpdateTable.checkPossible(table, change);
            return provisioning.update(table, change, call.attempt("change")).thenApply(changed -> out -> {});
        });
    }
}
