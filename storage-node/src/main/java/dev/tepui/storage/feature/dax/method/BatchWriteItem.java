package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates the DAX method BatchWriteItem. Arguments: a map from tables to writes, and options. A write is two
 * consecutive list elements: the key, and the other attributes or null for a deletion.
 */
final class BatchWriteItem implements Method {
    @Override
    public String operation() {
        return "BatchWriteItem";
    }

    @Override
    public int arguments() {
        return 2;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        Map<String, NamedTable> tables = new LinkedHashMap<>();
        request.beginObject().name("RequestItems").beginObject();
        Arguments.map(arguments.get(0)).forEach((name, writes) -> {
            NamedTable table = NamedTable.of(name, names);
            tables.put(name, table);
            write(table, Arguments.list(writes), request.name(name));
        });
        request.endObject();
        Options.read(arguments.get(1)).write(request, names);
        request.endObject();
        return (response, out) -> write(response, tables, out);
    }

    private static void write(NamedTable table, List<Object> writes, JsonText request) {
        if (writes.size() % 2 != 0) {
            throw new CborException("a key has no attributes");
        }
        request.beginArray();
        for (int i = 0; i < writes.size(); i += 2) {
            boolean isDelete = writes.get(i + 1) == null;
            request.beginObject()
                    .name(isDelete ? "DeleteRequest" : "PutRequest")
                    .beginObject()
                    .name(isDelete ? "Key" : "Item");
            Values.toJson(
                    isDelete ? table.readKey(writes.get(i)) : table.readItem(writes.get(i), writes.get(i + 1)),
                    request);
            request.endObject().endObject();
        }
        request.endArray();
    }

    private static void write(Map<String, Object> response, Map<String, NamedTable> tables, CborWriter out) {
        Map<?, ?> unprocessed = (Map<?, ?>) response.get("UnprocessedItems");
        out.beginMap(unprocessed.size());
        unprocessed.forEach((name, writes) -> {
            List<?> ofTable = (List<?>) writes;
            out.key((String) name).beginArray(2 * ofTable.size());
            ofTable.forEach(write -> writeUnprocessed(tables.get(name), (Map<?, ?>) write, out));
            out.endArray();
        });
        out.endMap();
        ConsumedCapacity.writeOfBatch(response, out);
        CollectionMetrics.writeByTable(response, out);
    }

    private static void writeUnprocessed(NamedTable table, Map<?, ?> write, CborWriter out) {
        if (write.get("PutRequest") instanceof Map<?, ?> put) {
            Map<String, AttributeValue> item = ((Item) put.get("Item")).attributes();
            table.writeKey(item, out);
            table.writeAttributes(item, out);
        } else {
            Item key = (Item) ((Map<?, ?>) write.get("DeleteRequest")).get("Key");
            table.writeKey(key.attributes(), out);
            out.nil();
        }
    }
}
