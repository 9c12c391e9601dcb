package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.wire.json.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Generates the name and value placeholders for the expressions of one request. They are short, because the length of
 * an expression is limited.
 */
final class Placeholders {
    private final Map<String, String> byName = new LinkedHashMap<>();
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** The placeholder for an attribute name. A name always gets the same one. */
    String ofName(String name) {
        return byName.computeIfAbsent(name, ignored -> placeholder('#', byName.size()));
    }

    /** A new placeholder for a value decoded by {@code CborReader}. */
    String ofValue(Object value) {
        String placeholder = placeholder(':', values.size());
        values.put(placeholder, value);
        return placeholder;
    }

    private static String placeholder(char mark, int number) {
        return mark + Integer.toString(number, Character.MAX_RADIX);
    }

    /**
     * Writes ExpressionAttributeNames and ExpressionAttributeValues. An empty one is omitted, because the API would
     * reject it.
     */
    void write(JsonText request) {
        if (!byName.isEmpty()) {
            request.name("ExpressionAttributeNames").beginObject();
            byName.forEach((name, placeholder) -> request.member(placeholder, name));
            request.endObject();
        }
        if (!values.isEmpty()) {
            request.name("ExpressionAttributeValues");
            Values.toJson(values, request);
        }
    }
}
