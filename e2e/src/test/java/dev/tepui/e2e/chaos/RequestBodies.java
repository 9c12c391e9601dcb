package dev.tepui.e2e.chaos;

import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.util.RawValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the requests of a burst, as maps in the structure of the API's JSON. The requests are within DynamoDB's
 * limits, but the result of an update need not be. Immutable.
 */
final class RequestBodies {
    private static final Pattern PLACEHOLDER = Pattern.compile(":[a-z]+");
    private static final Map<String, Object> ONE = Map.of("N", "1");
    private static final int REQUEST_MAX_BYTES = 16_000_000;

    private final String table;
    private final ItemDesign items;
    private final Burst burst;
    private final Map<String, Object> attributes;
    private final Object operand;
    private final long nowSeconds;

    RequestBodies(Round round, Burst burst, Instant now) {
        this.table = round.tableName();
        this.items = round.items();
        this.burst = burst;
        this.operand = encoded(items.shape().value(burst.operandBytes()));
        this.nowSeconds = now.getEpochSecond();
        attributes = new HashMap<>(ValueShape.attributes(items.tinyAttributes()));
        attributes.put("v", encoded(items.shape().value(items.payloadBytes())));
        attributes.put("n", ONE);
        attributes.put("e", encoded(ValueShape.list(round.table().dimensions(), ONE)));
    }

    /** The burst's number of items per request, or as many as fit into a request. */
    int itemsPerRequest() {
        int fitting = REQUEST_MAX_BYTES / JsonClient.encode(request(List.of(0), 0)).length;
        return Math.clamp(fitting, 1, burst.itemsPerRequest());
    }

    /** The request that writes the items with these numbers. For a job, it is the line of one item. */
    Map<String, Object> request(List<Integer> numbers, long write) {
        List<Map<String, Object>> parts =
                numbers.stream().map(item -> part(item, write)).toList();
        return switch (burst.api()) {
            case BATCH -> Map.of("RequestItems", Map.of(table, parts));
            case TRANSACTION -> Map.of("TransactItems", parts);
            case BATCH_OF_STATEMENTS -> Map.of("Statements", parts);
            case TRANSACTION_OF_STATEMENTS -> Map.of("TransactStatements", parts);
            default -> parts.getFirst();
        };
    }

    private Map<String, Object> part(int item, long write) {
        String verb = switch (burst.kind()) {
            case PUT -> "Put";
            case UPDATE -> "Update";
            case DELETE -> "Delete";
        };
        return switch (burst.api()) {
            case PUT, UPDATE, DELETE -> with(action(item, write), "ReturnValues", returnValues());
            case LEGACY_UPDATE -> legacyUpdate(item, write);
            case BATCH -> Map.of(verb + "Request", target(item, write));
            case TRANSACTION -> Map.of(verb, action(item, write));
            case STATEMENT, BATCH_OF_STATEMENTS, TRANSACTION_OF_STATEMENTS -> statement(item, write);
            case BULK_PUT -> withExpressions(item, write);
            case IMPORT -> target(item, write);
        };
    }

    private Map<String, Object> target(int item, long write) {
        return burst.kind() == Burst.Kind.PUT ? Map.of("Item", item(item, write)) : Map.of("Key", items.key(item));
    }

    private Map<String, Object> item(int item, long write) {
        Map<String, Object> all = new HashMap<>(attributes);
        Stream.of("pk", "sk", "w", "i", "t").forEach(name -> all.put(name, value(":" + name, item, write)));
        return all;
    }

    private Map<String, Object> action(int item, long write) {
        Map<String, Object> action = with(withExpressions(item, write), "TableName", table);
        return burst.returnsItems() ? with(action, "ReturnValuesOnConditionCheckFailure", "ALL_OLD") : action;
    }

    private Map<String, Object> withExpressions(int item, long write) {
        Map<String, Object> action = new HashMap<>(target(item, write));
        String update = burst.kind() == Burst.Kind.UPDATE ? burst.mutation().expression(burst.actions()) : "";
        action.put("UpdateExpression", update);
        action.put("ConditionExpression", burst.condition());
        action.put(
                "ExpressionAttributeValues",
                placeholders(update + " " + burst.condition())
                        .distinct()
                        .collect(Collectors.toMap(name -> name, name -> value(name, item, write))));
        action.values().removeAll(List.of("", Map.of()));
        return action;
    }

    private Map<String, Object> legacyUpdate(int item, long write) {
        Map<String, Object> updates = burst.mutation().attributeUpdates(burst.actions(), operand);
        Object condition = Map.of("ComparisonOperator", "NE", "AttributeValueList", List.of(ONE));
        return Map.of(
                "TableName", table,
                "Key", items.key(item),
                "AttributeUpdates", with(updates, "w", Map.of("Value", value(":w", item, write))),
                "Expected", Map.of("v", condition),
                "ReturnValues", returnValues());
    }

    private Map<String, Object> statement(int item, long write) {
        String where = " WHERE pk=:pk AND sk=:sk"
                + (burst.comparisons() > 0 ? " AND " + burst.condition() : "")
                + (burst.returnsItems() && burst.api() == WriteApi.STATEMENT ? " RETURNING ALL OLD *" : "");
        String text = switch (burst.kind()) {
            case PUT -> "INSERT INTO \"%s\" VALUE {'pk'::pk,'sk'::sk,'w'::w,'i'::i,'t'::t,'n'::one,'v'::v}";
            case UPDATE -> "UPDATE \"%s\" " + burst.mutation().statementClauses(burst.actions()) + where;
            case DELETE -> "DELETE FROM \"%s\"" + where;
        };
        return Map.of(
                "Statement", PLACEHOLDER.matcher(text.formatted(table)).replaceAll("?"),
                "Parameters",
                        placeholders(text).map(name -> value(name, item, write)).toList(),
                "ReturnValuesOnConditionCheckFailure", returnValues());
    }

    private Object value(String placeholder, int item, long write) {
        return switch (placeholder) {
            case ":one" -> ONE;
            case ":v" -> operand;
            case ":w" -> Map.of("N", Long.toString(write));
            case ":i" -> items.indexKey(write);
            case ":t" -> Map.of("N", Long.toString(nowSeconds + (ItemDesign.isExpired(item) ? -1 : 86_400)));
            default -> items.key(item).get(placeholder.substring(1));
        };
    }

    private String returnValues() {
        return burst.returnsItems() ? "ALL_OLD" : "NONE";
    }

    /** Serializes a large value once, which leaves more CPU for the members. */
    private static Object encoded(Object value) {
        return new RawValue(new SerializedString(new String(JsonClient.encode(value), StandardCharsets.UTF_8)));
    }

    private static Stream<String> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results().map(MatchResult::group);
    }

    private static Map<String, Object> with(Map<String, Object> members, String name, Object value) {
        Map<String, Object> all = new HashMap<>(members);
        all.put(name, value);
        return all;
    }
}
