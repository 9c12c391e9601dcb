package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.expression.ExpressionTranslator;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;

/** Translates the DAX method Query, which reads the items of one partition page by page. */
final class Query implements Method {
    @Override
    public String operation() {
        return "Query";
    }

    /** Table, key condition, options. */
    @Override
    public int arguments() {
        return 3;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = NamedTable.of(arguments.get(0), names);
        ExpressionTranslator texts = new ExpressionTranslator(names.memory());
        Options options = Options.read(arguments.get(2));
        request.beginObject()
                .member("TableName", table.name())
                .member("KeyConditionExpression", texts.condition(Arguments.bytes(arguments.get(1))));
        ItemView view = new ItemView(table, options.write(request, texts, table.keys()));
        request.endObject();
        return new Page(view, options.hasIndex());
    }
}
