package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TagsJson;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** ListTagsOfResource: a table's tags in the order of their keys, all in one page as in DynamoDB. */
public final class ListTagsOfResource implements Operation {
    private final TableLookup tables;

    public ListTagsOfResource(TableLookup tables) {
        this.tables = tables;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String arn = call.request().string("ResourceArn");
        String name = call.scope().taggedTable(arn);
        if (call.request().string("NextToken") != null) {
            throw ApiError.invalidParameter("Invalid NextToken");
        }
        return tables.findLatest(call, name).thenApply(table -> {
            if (table == null) {
                throw ApiError.resourceArnNotFound(arn);
            }
            List<Tag> tags = table.definition().options().tags().stream()
                    .sorted(Comparator.comparing(Tag::key))
                    .toList();
            return out -> {
                out.beginObject().name("Tags");
                TagsJson.write(out, tags);
                out.endObject();
            };
        });
    }
}
