package dev.tepui.storage.api.access;

import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random requests for the tables of {@link PolicyServer}: mostly valid, and often one step away from what a policy
 * allows. They never contain a marker.
 */
final class RandomItemRequests {
    /** Backticks in the body stand for double quotes. */
    record Request(String operation, String body) {}

    private final RandomGenerator random;

    RandomItemRequests(RandomGenerator random) {
        this.random = random;
    }

    Request classic() {
        return switch (random.nextInt(10)) {
            case 0 -> request("GetItem", table(), "`Key`: " + key(), projection(true));
            case 1 -> request("PutItem", table(), "`Item`: " + key(), condition(), returnValues("ALL_OLD"), metrics());
            case 2 ->
                request("DeleteItem", table(), "`Key`: " + key(), condition(), returnValues("ALL_OLD"), metrics());
            case 3 ->
                request(
                        "UpdateItem",
                        table(),
                        "`Key`: " + key(),
                        update(),
                        returnValues("ALL_OLD", "ALL_NEW", "UPDATED_OLD", "UPDATED_NEW"),
                        metrics());
            case 4 -> request("Query", table(), keyCondition(), page("sorted", "sorted"));
            case 5 -> request("Scan", table(), page("sorted", "bymail"));
            case 6 ->
                request(
                        "BatchGetItem",
                        "`RequestItems`: {`%s`: %s}"
                                .formatted(tableName(), object("`Keys`: " + some(this::key), projection(true))));
            case 7 ->
                request(
                        "BatchWriteItem",
                        "`RequestItems`: {`%s`: %s}"
                                .formatted(
                                        tableName(),
                                        some(() -> oneOf(
                                                        "{`PutRequest`: {`Item`: %s}}",
                                                        "{`DeleteRequest`: {`Key`: %s}}")
                                                .formatted(key()))),
                        metrics());
            case 8 ->
                request(
                        "TransactGetItems",
                        "`TransactItems`: "
                                + some(() -> "{`Get`: " + object(table(), "`Key`: " + key(), projection(false)) + "}"));
            default -> request("TransactWriteItems", "`TransactItems`: " + some(this::action), metrics());
        };
    }

    Request partiql() {
        Supplier<String> single = random.nextBoolean() ? () -> statement(select("")) : () -> statement(write());
        return switch (random.nextInt(7)) {
            case 0, 1 ->
                request(
                        "ExecuteStatement",
                        "`Statement`: `" + select(oneOf("", "", ".sorted", ".bymail")) + "`",
                        maybe("`Limit`: 1"));
            case 2 ->
                request(
                        "ExecuteStatement",
                        "`Statement`: `" + write() + oneOf("", " RETURNING ALL OLD *", " RETURNING MODIFIED OLD *")
                                + "`",
                        onFailure());
            case 3 -> request("BatchExecuteStatement", "`Statements`: " + some(single));
            case 4 -> request("ExecuteTransaction", "`TransactStatements`: " + some(single));
            default ->
                request(
                        "ExecuteTransaction",
                        "`TransactStatements`: "
                                + some(() -> statement("EXISTS(SELECT * FROM %s WHERE %s AND %s)"
                                        .formatted(tableName(), wholeKey(), predicate()))));
        };
    }

    Request search() {
        String partition = "`IndexName`: `near`, `SearchConditionExpression`: `pk = :p`, " + value(":p", owner());
        return request(
                "SearchVectors",
                table(),
                oneOf(partition, partition, "`IndexName`: `anywhere`"),
                "`SearchVector`: [{`N`: `1`}], `TopK`: 4",
                projection(false));
    }

    Request stream(String streamArn, List<String> iterators) {
        return random.nextInt(4) == 0
                ? request("DescribeStream", "`StreamArn`: `" + streamArn + "`")
                : request(
                        "GetRecords",
                        "`ShardIterator`: `" + oneOf(iterators.toArray(String[]::new)) + "`",
                        "`Limit`: 20");
    }

    private String action() {
        String key = "`Key`: " + key();
        return switch (random.nextInt(4)) {
            case 0 -> "{`Put`: " + object(table(), "`Item`: " + key(), condition()) + "}";
            case 1 -> "{`Delete`: " + object(table(), key, condition()) + "}";
            case 2 -> "{`Update`: " + object(table(), key, updateExpression(), condition()) + "}";
            default ->
                "{`ConditionCheck`: " + object(table(), key, "`ConditionExpression`: `" + test() + "`", onFailure())
                        + "}";
        };
    }

    private String update() {
        return random.nextInt(4) == 0
                ? "`AttributeUpdates`: {`%s`: {`Action`: `DELETE`}}".formatted(attribute())
                : members(updateExpression(), condition());
    }

    private String updateExpression() {
        return "`UpdateExpression`: `"
                + oneOf("SET %s = %s", "SET %s = if_not_exists(%s, sk)", "REMOVE %s")
                        .formatted(attribute(), attribute())
                + "`";
    }

    private String keyCondition() {
        return "`KeyConditionExpression`: `pk = :p`, " + value(":p", owner());
    }

    private String page(String index, String other) {
        return members(
                oneOf("", "", "`IndexName`: `" + index + "`", "`IndexName`: `" + other + "`"),
                oneOf(projection(false), projection(false), "`Select`: `COUNT`", "`Select`: `ALL_ATTRIBUTES`"),
                oneOf("", "", "`FilterExpression`: `" + test() + "`"),
                maybe("`Limit`: 1"));
    }

    private String projection(boolean allowsLegacy) {
        String expression = "`ProjectionExpression`: `pk, " + attribute() + "`";
        String placeholder = "`ProjectionExpression`: `#a`, `ExpressionAttributeNames`: {`#a`: `" + attribute() + "`}";
        return oneOf(
                "", expression, placeholder, allowsLegacy ? "`AttributesToGet`: [`" + attribute() + "`]" : expression);
    }

    private String condition() {
        return maybe(members("`ConditionExpression`: `" + test() + "`", onFailure()));
    }

    private String test() {
        return oneOf("attribute_exists(", "attribute_not_exists(") + attribute() + ")";
    }

    private String returnValues(String... values) {
        return oneOf("", "`ReturnValues`: `NONE`", "`ReturnValues`: `" + oneOf(values) + "`");
    }

    private String onFailure() {
        return maybe("`ReturnValuesOnConditionCheckFailure`: `ALL_OLD`");
    }

    private String metrics() {
        return maybe("`ReturnItemCollectionMetrics`: `SIZE`");
    }

    private String statement(String text) {
        return object("`Statement`: `" + text + "`", onFailure());
    }

    private String select(String index) {
        String where = oneOf(wholeKey(), wholeKey(), predicate(), predicate() + oneOf(" AND ", " OR ") + predicate());
        return "SELECT %s FROM %s%s WHERE %s"
                .formatted(oneOf("*", attribute(), "sk, " + attribute()), tableName(), index, where);
    }

    private String write() {
        String where = wholeKey() + maybe(" AND " + predicate());
        return oneOf(
                "INSERT INTO %s VALUE {'pk': '%s', 'sk': '%s'}".formatted(tableName(), owner(), oneOf("1", "3")),
                "DELETE FROM %s WHERE %s".formatted(tableName(), where),
                "UPDATE %s SET %s = %s WHERE %s".formatted(tableName(), attribute(), attribute(), where),
                "UPDATE %s REMOVE %s WHERE %s".formatted(tableName(), attribute(), where));
    }

    /** Sometimes starts with a condition on the other partition, which a planner could mistake for the key. */
    private String wholeKey() {
        String conflicting =
                oneOf("pk IN ['ada'] AND pk = 'bob'", "pk IN ['ada'] AND pk = 'bob'", "pk IN ['bob'] AND pk = 'ada'");
        String plain = "pk = '" + owner() + "'";
        return oneOf(plain, plain, conflicting) + " AND sk = '" + oneOf("1", "2") + "'";
    }

    private String predicate() {
        return oneOf(
                        "pk = '%s'",
                        "pk IN ['%s', '%s']",
                        "(pk = '%s' OR pk = '%s')",
                        "NOT pk = '%s'",
                        "pk >= '%s'",
                        "sk = '1'",
                        attribute() + " IS MISSING",
                        attribute() + " IS NOT MISSING")
                .formatted(owner(), owner());
    }

    private String key() {
        return "{`pk`: {`S`: `%s`}, `sk`: {`S`: `%s`}}".formatted(owner(), oneOf("1", "2"));
    }

    private String table() {
        return "`TableName`: `" + oneOf(tableName(), tableName(), PolicyServer.TABLE_ARN) + "`";
    }

    String tableName() {
        return random.nextInt(12) == 0 ? "others" : "people";
    }

    String owner() {
        return oneOf("ada", "ada", "bob");
    }

    String attribute() {
        return oneOf("nick", "nick", "note", "mail");
    }

    private static String value(String name, String text) {
        return "`ExpressionAttributeValues`: {`%s`: {`S`: `%s`}}".formatted(name, text);
    }

    private static Request request(String operation, String... members) {
        return new Request(operation, object(members));
    }

    private static String object(String... members) {
        return "{" + members(members) + "}";
    }

    private static String members(String... members) {
        return Stream.of(members).filter(member -> !member.isEmpty()).collect(Collectors.joining(", "));
    }

    private String some(Supplier<String> element) {
        return Stream.generate(element).limit(1 + random.nextInt(2)).collect(Collectors.joining(", ", "[", "]"));
    }

    private String maybe(String text) {
        return oneOf("", text);
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
