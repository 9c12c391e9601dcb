package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method GetItem, which reads one item by its key. */
final class GetItem implements Method {
    private static final int ITEM = 0;

    @Override
    public String operation() {
        return "GetItem";
    }

    /** Table, key, options. */
    @Override
    public int arguments() {
        return 3;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.beginWithKey(arguments, names, request);
        ItemView view = new ItemView(table, Options.read(arguments.get(2)).write(request, names));
        request.endObject();
        return (response, out) -> {
            out.beginMap();
            if (response.get("Item") instanceof Item item) {
                view.write(item.attributes(), out.key(ITEM));
            }
            ConsumedCapacity.write(response, out);
            out.endMap();
        };
    }
}
