package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method DeleteItem. Arguments: table, key, options. */
final class DeleteItem implements Method {
    @Override
    public String operation() {
        return "DeleteItem";
    }

    @Override
    public int arguments() {
        return 3;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.beginWithKey(arguments, names, request);
        Options.read(arguments.get(2)).write(request, names);
        request.endObject();
        return new WriteResult(table, false);
    }
}
