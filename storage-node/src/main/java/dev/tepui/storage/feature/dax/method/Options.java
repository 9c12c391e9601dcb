package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.expression.ExpressionTranslator;
import dev.tepui.storage.feature.dax.expression.ProjectedPaths;
import dev.tepui.storage.feature.dax.value.KeyBytes;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;
import java.util.Map;

/** The optional parameters of a DAX request, keyed by numbers that are the same for all methods. */
record Options(Map<String, Object> byNumber) {
    private static final String PROJECTION = "0";
    private static final String RETURN_VALUES = "7";
    private static final String INDEX_NAME = "11";

    private static final List<String> CAPACITIES = List.of("NONE", "TOTAL", "INDEXES");
    private static final List<String> METRICS = List.of("NONE", "SIZE");
    private static final List<String> RETURNED_VALUES =
            List.of("", "NONE", "ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW");
    private static final List<String> SELECTIONS =
            List.of("", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES", "COUNT", "SPECIFIC_ATTRIBUTES");

    /** Decodes a method's options argument, which may be null if there are none. */
    static Options read(Object mapOrNull) {
        return new Options(mapOrNull == null ? Map.of() : Arguments.map(mapOrNull));
    }

    /** Whether the request reads an index. */
    boolean hasIndex() {
        return byNumber.get(INDEX_NAME) != null;
    }

    /** Whether the client requests only the updated attributes. */
    boolean returnsOnlyUpdated() {
        return byNumber.get(RETURN_VALUES) instanceof Long values
                && name(values, RETURNED_VALUES).startsWith("UPDATED");
    }

    /** Writes the options of a request that has no other expressions and no pagination. */
    ProjectedPaths write(JsonText request, NameResolver names) {
        return write(request, new ExpressionTranslator(names.memory()), null);
    }

    /**
     * Adds the options to the request object as members, along with the placeholders of its expressions.
     *
     * @param texts the translator of the request's expressions that are not options
     * @param keys the table's key schema, for a Query or Scan; null for other requests
     * @return the projection, or null if the client requests whole items
     */
    ProjectedPaths write(JsonText request, ExpressionTranslator texts, KeySchema keys) {
        ProjectedPaths projection = null;
        for (Map.Entry<String, Object> option : byNumber.entrySet()) {
            Object value = option.getValue();
            if (value == null) {
                continue;
            }
            switch (option.getKey()) {
                case PROJECTION -> {
                    projection = texts.projection(Arguments.bytes(value));
                    request.member("ProjectionExpression", projection.expression());
                }
                case "1", "5" -> {
                    // Some clients also send the names and values, which the expressions already contain.
                }
                case "2" -> request.member("ConsistentRead", isTrue(value));
                case "3" -> request.member("ReturnConsumedCapacity", name(value, CAPACITIES));
                case "4" -> request.member("ConditionExpression", texts.condition(Arguments.bytes(value)));
                case "6" -> request.member("ReturnItemCollectionMetrics", name(value, METRICS));
                case RETURN_VALUES -> request.member("ReturnValues", name(value, RETURNED_VALUES));
                case "8" -> request.member("UpdateExpression", texts.update(Arguments.bytes(value)));
                case "9" -> writeStartKey(Arguments.key(value), keys, request);
                case "10" -> request.member("FilterExpression", texts.condition(Arguments.bytes(value)));
                case INDEX_NAME -> request.member("IndexName", Arguments.name(value));
                case "13" -> request.member("Limit", Arguments.number(value));
                case "14" -> request.member("ScanIndexForward", isTrue(value));
                case "15" -> writeSelect(name(value, SELECTIONS), keys, request);
                case "16" -> request.member("Segment", Arguments.number(value));
                case "17" -> request.member("TotalSegments", Arguments.number(value));
                case "19" -> request.member("ClientRequestToken", Arguments.name(value));
                default -> throw new CborException("unknown option " + option.getKey());
            }
        }
        texts.write(request);
        return projection;
    }

    /**
     * The Go 2 client sends ALL_ATTRIBUTES when Select is unset. That value therefore counts as unset, except where it
     * is valid and changes the result: for a local index without a projection.
     */
    private void writeSelect(String select, KeySchema keys, JsonText request) {
        boolean fetchesItems = keys != null
                && hasIndex()
                && byNumber.get(PROJECTION) == null
                && keys.hasLocalIndex(Arguments.name(byNumber.get(INDEX_NAME)));
        if (fetchesItems || !select.equals("ALL_ATTRIBUTES")) {
            request.member("Select", select);
        }
    }

    /** The Java 1 client sends no bytes when there is no start key. */
    private void writeStartKey(byte[] key, KeySchema keys, JsonText request) {
        if (key.length > 0) {
            Values.toJson(startKey(key, keys), request.name("ExclusiveStartKey"));
        }
    }

    /** The start key of an index has more attributes than the table's key, so it includes their names. */
    private Map<String, Object> startKey(byte[] key, KeySchema keys) {
        if (hasIndex()) {
            return Arguments.map(new CborReader(key).next());
        }
        if (keys == null) {
            throw new CborException("this operation does not accept a start key");
        }
        return KeyBytes.read(keys, key);
    }

    /** Clients send a number or a boolean, depending on the method. */
    private static boolean isTrue(Object value) {
        return value instanceof Boolean bool ? bool : Arguments.number(value) != 0;
    }

    private static String name(Object number, List<String> names) {
        long place = Arguments.number(number);
        if (place < 0 || place >= names.size() || names.get((int) place).isEmpty()) {
            throw new CborException("an option must be one of " + names + ", not " + place);
        }
        return names.get((int) place);
    }
}
