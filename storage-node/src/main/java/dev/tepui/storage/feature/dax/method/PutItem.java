package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method PutItem. Arguments: table, key, attributes, options. */
final class PutItem implements Method {
    @Override
    public String operation() {
        return "PutItem";
    }

    @Override
    public int arguments() {
        return 4;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.of(arguments.get(0), names);
        request.beginObject().member("TableName", table.name()).name("Item");
        Values.toJson(table.readItem(arguments.get(1), arguments.get(2)), request);
        Options.read(arguments.get(3)).write(request, names);
        request.endObject();
        return new WriteResult(table, false);
    }
}
