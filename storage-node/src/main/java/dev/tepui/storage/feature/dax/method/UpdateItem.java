package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method UpdateItem. Arguments: table, key, and options, which contain the update expression. */
final class UpdateItem implements Method {
    @Override
    public String operation() {
        return "UpdateItem";
    }

    @Override
    public int arguments() {
        return 3;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.beginWithKey(arguments, names, request);
        Options options = Options.read(arguments.get(2));
        options.write(request, names);
        request.endObject();
        return new WriteResult(table, options.returnsOnlyUpdated());
    }
}
