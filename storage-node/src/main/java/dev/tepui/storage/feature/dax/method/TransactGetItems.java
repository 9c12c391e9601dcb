package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.wire.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Translates the DAX method TransactGetItems. Arguments: parallel lists of tables, keys and projections (or nulls), and
 * options.
 */
final class TransactGetItems implements Method {
    @Override
    public String operation() {
        return "TransactGetItems";
    }

    @Override
    public int arguments() {
        return 4;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        List<Object> tables = Arguments.list(arguments.get(0));
        List<Object> keys = Arguments.list(arguments.get(1), tables.size());
        List<Object> projections = Arguments.list(arguments.get(2), tables.size());
        List<ItemView> views = new ArrayList<>();
        request.beginObject().name("TransactItems").beginArray();
        for (int i = 0; i < tables.size(); i++) {
            NamedTable table = NamedTable.of(tables.get(i), names);
            request.beginObject().name("Get").beginObject().member("TableName", table.name());
            Values.toJson(table.readKey(keys.get(i)), request.name("Key"));
            views.add(ItemView.of(table, projections.get(i), request));
            request.endObject().endObject();
        }
        request.endArray();
        Options.read(arguments.get(3)).write(request, names);
        request.endObject();
        return (response, out) -> write(response, views, out);
    }

    private static void write(Map<String, Object> response, List<ItemView> views, CborWriter out) {
        List<?> responses = (List<?>) response.get("Responses");
        out.beginArray(2).beginArray(responses.size());
        for (int i = 0; i < responses.size(); i++) {
            if (((Map<?, ?>) responses.get(i)).get("Item") instanceof Item item) {
                views.get(i).write(item.attributes(), out);
            } else {
                out.nil();
            }
        }
        out.endArray();
        ConsumedCapacity.writeOfTransaction(response, out);
        out.endArray();
    }
}
