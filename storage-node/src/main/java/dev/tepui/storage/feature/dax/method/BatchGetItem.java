package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Translates the DAX method BatchGetItem. Arguments: a map from tables to the reads in them, and options. */
final class BatchGetItem implements Method {
    @Override
    public String operation() {
        return "BatchGetItem";
    }

    @Override
    public int arguments() {
        return 2;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        Map<String, ItemView> views = new LinkedHashMap<>();
        request.beginObject().name("RequestItems").beginObject();
        Arguments.map(arguments.get(0)).forEach((name, wanted) -> {
            NamedTable table = NamedTable.of(name, names);
            views.put(name, write(table, Arguments.list(wanted, 3), request.name(name)));
        });
        request.endObject();
        Options.read(arguments.get(1)).write(request, names);
        request.endObject();
        return (response, out) -> write(response, views, out);
    }

    /** {@code wanted} contains the consistent-read flag, a projection or null, and the keys. */
    private static ItemView write(NamedTable table, List<Object> wanted, JsonText request) {
        request.beginObject().member("ConsistentRead", Boolean.TRUE.equals(wanted.get(0)));
        ItemView view = ItemView.of(table, wanted.get(1), request);
        request.name("Keys").beginArray();
        Arguments.list(wanted.get(2)).forEach(key -> Values.toJson(table.readKey(key), request));
        request.endArray().endObject();
        return view;
    }

    private static void write(Map<String, Object> response, Map<String, ItemView> views, CborWriter out) {
        Map<?, ?> found = (Map<?, ?>) response.get("Responses");
        out.beginArray(2).beginMap(found.size());
        found.forEach((name, items) -> writeItems(views.get(name), (List<?>) items, out.key((String) name)));
        out.endMap();
        Map<?, ?> unprocessed = (Map<?, ?>) response.get("UnprocessedKeys");
        // The Java 1 client fails on an empty map. All clients skip a table without keys.
        out.beginMap(views.size());
        views.forEach((name, view) -> {
            List<?> keys = unprocessed.get(name) instanceof Map<?, ?> wanted ? (List<?>) wanted.get("Keys") : List.of();
            out.key(name).beginArray(keys.size());
            keys.forEach(key -> view.table().writeKey(((Item) key).attributes(), out));
            out.endArray();
        });
        out.endMap().endArray();
        ConsumedCapacity.writeOfBatch(response, out);
    }

    /** A whole item is preceded by its key, in the same list. */
    private static void writeItems(ItemView view, List<?> items, CborWriter out) {
        out.beginArray(view.isWhole() ? 2 * items.size() : items.size());
        for (Object found : items) {
            Map<String, AttributeValue> item = ((Item) found).attributes();
            if (view.isWhole()) {
                view.table().writeKey(item, out);
            }
            view.write(item, out);
        }
        out.endArray();
    }
}
