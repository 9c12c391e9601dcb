package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** GetItem: reads one item by key. */
public final class GetItem implements Operation {
    private final Shape.Member key;
    private final TableLookup tables;
    private final Groups groups;

    public GetItem(Shape shape, TableLookup tables, Groups groups) {
        this.key = shape.require("Key");
        this.tables = tables;
        this.groups = groups;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ExpressionParameters.OF_READ.checkCombination(request);
        Map<String, AttributeValue> wanted = RequestReader.attributes(request, key);
        ReadOptions options = ReadOptions.of(request);
        Capacity capacity = Capacity.of(request);
        return tables.withTable(call, table -> {
            options.checkPaths(table);
            ItemKey itemKey = table.keyOf(wanted);
            return read(call, groups, table, itemKey, options).thenApply(item -> out -> {
                out.beginObject();
                if (item != null) {
                    options.write(out.name("Item"), item);
                }
                capacity.write(out, request.string("TableName"), CapacityUnits.ofTable(options.units(item)));
                out.endObject();
            });
        });
    }

    /** Authorizes and reads one item, and charges the call for it. Completes with null if there is no such item. */
    public static CompletionStage<Bytes> read(
            Call call, Groups groups, TableAccess table, ItemKey key, ReadOptions options) {
        return call.execute(
                TableDemand.ofGet(table, key, 1), () -> List.of(ItemPlan.ofReads(table, List.of(key), options)), () -> {
                    table.admission().beginRead(call, null, key.key());
                    return call.reads(groups)
                            .read(groups.groupOf(key.hash()), new Read.GetItem(key), options.consistent())
                            .thenApply(reply -> {
                                Bytes item = item(reply);
                                double units = options.units(item);
                                call.recordRead(table, CapacityUnits.ofTable(units));
                                table.admission().countAccess(null, key.key(), units);
                                return item;
                            });
                });
    }

    /** The item, or null. */
    public static Bytes item(ReadReply reply) {
        return switch (reply) {
            case ReadReply.ItemIs(Bytes item) -> item;
            case ReadReply.NoSuchTable() -> throw new TableLookup.OutdatedException(ApiError.tableNotFound());
            default -> throw new IllegalStateException("unexpected reply to GetItem: " + reply);
        };
    }
}
