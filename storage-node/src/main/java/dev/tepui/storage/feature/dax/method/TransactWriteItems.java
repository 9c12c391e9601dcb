package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.expression.ExpressionTranslator;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.wire.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Translates the DAX method TransactWriteItems. Arguments: parallel lists with the parts of each action, and options.
 */
final class TransactWriteItems implements Method {
    /** The argument lists in order, each with one element per action. */
    private enum Part {
        KIND,
        TABLE,
        KEY,
        /** The item without its key; null unless it is a Put. */
        ATTRIBUTES,
        /** Null instead of a list, because no client uses it. */
        RETURN_VALUES,
        /** What the error returns if the condition fails. */
        ON_FAILURE,
        /** An expression or null. */
        CONDITION,
        /** An expression or null. */
        UPDATE
    }

    /** The position of each part among the arguments, as the DAX protocol defines it. */
    private static final CodeTable<Part> POSITIONS = CodeTable.of(Part.class, constant -> switch (constant) {
        case KIND -> 0;
        case TABLE -> 1;
        case KEY -> 2;
        case ATTRIBUTES -> 3;
        case RETURN_VALUES -> 4;
        case ON_FAILURE -> 5;
        case CONDITION -> 6;
        case UPDATE -> 7;
    });

    private static final Map<Long, String> KINDS = Map.of(2L, "Put", 7L, "Delete", 9L, "Update", 12L, "ConditionCheck");

    /** The value of {@link Part#ON_FAILURE} that returns the current item. */
    private static final long ALL_OLD = 2;

    @Override
    public String operation() {
        return "TransactWriteItems";
    }

    @Override
    public int arguments() {
        return Part.values().length + 1;
    }

    @Override
    public Result request(List<Object> arguments, NameResolver names, JsonText request) {
        int count = Arguments.list(arguments.get(0)).size();
        List<NamedTable> tables = new ArrayList<>();
        request.beginObject().name("TransactItems").beginArray();
        for (int i = 0; i < count; i++) {
            int place = i;
            Action action = part ->
                    Arguments.list(arguments.get(POSITIONS.code(part)), count).get(place);
            tables.add(writeAction(action, names, request));
        }
        request.endArray();
        Options.read(arguments.getLast()).write(request, names);
        request.endObject();
        return new Written(tables);
    }

    /** The parts of one action. */
    @FunctionalInterface
    private interface Action {
        Object get(Part part);
    }

    private static NamedTable writeAction(Action action, NameResolver names, JsonText request) {
        String kind = KINDS.get(Arguments.number(action.get(Part.KIND)));
        if (kind == null) {
            throw new CborException("unknown transaction action " + action.get(Part.KIND));
        }
        NamedTable table = NamedTable.of(action.get(Part.TABLE), names);
        request.beginObject().name(kind).beginObject().member("TableName", table.name());
        if (kind.equals("Put")) {
            Map<String, Object> item = table.readItem(action.get(Part.KEY), action.get(Part.ATTRIBUTES));
            Values.toJson(item, request.name("Item"));
        } else {
            Values.toJson(table.readKey(action.get(Part.KEY)), request.name("Key"));
        }
        ExpressionTranslator texts = new ExpressionTranslator(names.memory());
        if (action.get(Part.CONDITION) != null) {
            request.member("ConditionExpression", texts.condition(Arguments.bytes(action.get(Part.CONDITION))));
        }
        if (action.get(Part.UPDATE) != null) {
            request.member("UpdateExpression", texts.update(Arguments.bytes(action.get(Part.UPDATE))));
        }
        texts.write(request);
        if (Arguments.number(action.get(Part.ON_FAILURE)) == ALL_OLD) {
            request.member("ReturnValuesOnConditionCheckFailure", "ALL_OLD");
        }
        request.endObject().endObject();
        return table;
    }

    private record Written(List<NamedTable> tables) implements Result {
        /** The first of the three elements would hold the returned values. */
        @Override
        public void write(Map<String, Object> response, CborWriter out) {
            out.beginArray(3).beginArray(0).endArray();
            ConsumedCapacity.writeOfTransaction(response, out);
            CollectionMetrics.writeByTable(response, out);
            out.endArray();
        }
    }
}
