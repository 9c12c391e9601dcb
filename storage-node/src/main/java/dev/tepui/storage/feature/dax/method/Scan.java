package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.expression.ExpressionTranslator;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method Scan, which reads all items of a table or an index page by page. */
final class Scan implements Method {
    @Override
    public String operation() {
        return "Scan";
    }

    /** Table, options. */
    @Override
    public int arguments() {
        return 2;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.of(arguments.get(0), names);
        Options options = Options.read(arguments.get(1));
        request.beginObject().member("TableName", table.name());
        ItemView view =
                new ItemView(table, options.write(request, new ExpressionTranslator(names.memory()), table.keys()));
        request.endObject();
        return new Page(view, options.hasIndex());
    }
}
