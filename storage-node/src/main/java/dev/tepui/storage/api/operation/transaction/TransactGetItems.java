package dev.tepui.storage.api.operation.transaction;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** TransactGetItems: reads a consistent snapshot of several items from any tables. */
public final class TransactGetItems implements Operation {
    private final TransactReader reader;

    private record RequestedGet(String table, Map<String, AttributeValue> attributes, ReadOptions options)
            implements TransactReader.RequestedItem {
        @Override
        public void check(TableAccess access) {
            TransactReader.RequestedItem.super.check(access);
            access.checkNotEmpty(attributes);
        }

        @Override
        public ItemKey key(TableAccess access) {
            return access.keyOf(attributes);
        }
    }

    public TransactGetItems(TransactReader reader) {
        this.reader = reader;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        List<RequestedGet> wanted = call.request().structures("TransactItems").stream()
                .map(item -> wanted(item.structure("Get")))
                .toList();
        Capacity capacity = Capacity.of(call.request());
        return reader.read(call, wanted).thenApply(found -> out -> found.write(out, capacity, true));
    }

    private static RequestedGet wanted(Structure get) {
        ExpressionParameters.OF_GET_ACTION.checkCombination(get);
        Map<String, AttributeValue> key =
                RequestReader.attributes(get, get.shape().require("Key"));
        ReadOptions options =
                new ReadOptions(ExpressionParameters.OF_GET_ACTION.read(get).projection(), true);
        return new RequestedGet(get.string("TableName"), key, options);
    }
}
