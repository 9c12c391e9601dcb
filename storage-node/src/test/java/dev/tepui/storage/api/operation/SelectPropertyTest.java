package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.partiql.compiler.PartiQlRendering;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionEvaluator;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.json.ItemJson;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A SELECT returns exactly the items that match its WHERE clause, regardless of access path and page size. */
@Independent
@Timeout(120)
@IntegrationTest
class SelectPropertyTest {
    private static final String CREATE = "{\"TableName\":\"orders\",\"BillingMode\":\"PAY_PER_REQUEST\","
            + "\"AttributeDefinitions\":[{\"AttributeName\":\"h\",\"AttributeType\":\"S\"},"
            + "{\"AttributeName\":\"r\",\"AttributeType\":\"N\"},{\"AttributeName\":\"p\",\"AttributeType\":\"N\"}],"
            + "\"KeySchema\":[{\"AttributeName\":\"h\",\"KeyType\":\"HASH\"},"
            + "{\"AttributeName\":\"r\",\"KeyType\":\"RANGE\"}],"
            + "\"LocalSecondaryIndexes\":[{\"IndexName\":\"by-p\",\"Projection\":{\"ProjectionType\":\"KEYS_ONLY\"},"
            + "\"KeySchema\":[{\"AttributeName\":\"h\",\"KeyType\":\"HASH\"},"
            + "{\"AttributeName\":\"p\",\"KeyType\":\"RANGE\"}]}]}";

    private static final Pattern ID = Pattern.compile("\"id\":\\{\"N\":\"(\\d+)\"}");
    private static final Pattern TOKEN = Pattern.compile("\"NextToken\":\"([^\"]+)\"");
    private static final List<String> PARTITIONS = List.of("a", "ab", "b", "c");
    private static final int ITEMS = 60;
    private static final int ROUNDS = RandomCases.of(600);

    private final RandomGenerator random = Seed.random(SelectPropertyTest.class);
    private final Map<Integer, Map<String, AttributeValue>> items = new HashMap<>();

    @Test
    void shouldFindExactlyTheMatchingItems() {
        try (TestServer server = new TestServer()) {
            call(server, "CreateTable", CREATE);
            for (int i = 0; i < ITEMS; i++) {
                put(server, i);
            }
            for (int i = 0; i < ROUNDS; i++) {
                check(server);
            }
        }
    }

    private void put(TestServer server, int number) {
        Map<String, AttributeValue> item = new HashMap<>();
        item.put("h", text(PARTITIONS.get(number % PARTITIONS.size())));
        item.put("r", number(number / PARTITIONS.size()));
        item.put("id", number(number));
        if (random.nextBoolean()) {
            item.put("p", number(random.nextInt(5)));
        }
        items.put(number, item);
        JsonText out = new JsonText();
        ItemJson.write(out, item);
        call(
                server,
                "PutItem",
                "{\"TableName\":\"orders\",\"Item\":" + new String(out.toBytes(), StandardCharsets.UTF_8) + "}");
    }

    private void check(TestServer server) {
        boolean ofIndex = random.nextInt(4) == 0;
        Condition condition = conjunction();
        ExpressionRules.check(condition);
        String order = random.nextInt(3) > 0 ? "" : random.nextBoolean() ? "ASC" : "DESC";
        boolean ordered = !order.isEmpty() && isOfOnePartition(condition);
        boolean mayOverlap = hasSharedKeys(condition, ofIndex ? "p" : "r");
        String sortKey = ofIndex ? "p" : "r";
        PartiQlRendering rendering = new PartiQlRendering();
        String where = rendering.of(condition);
        boolean namesPartitionOnce = where.indexOf("\"h\"") == where.lastIndexOf("\"h\"");
        String statement = "SELECT \\\"id\\\" FROM \\\"orders\\\"" + (ofIndex ? ".\\\"by-p\\\"" : "") + " WHERE "
                + where.replace("\"", "\\\"")
                + (ordered ? " ORDER BY " + (namesPartitionOnce ? "" : "h, ") + sortKey + " " + order : "");

        List<Integer> found = select(server, statement);
        if (found == null) {
            assertThat(mayOverlap).as(statement).isTrue();
            return;
        }

        List<Integer> expected = items.entrySet().stream()
                .filter(item -> !ofIndex || item.getValue().containsKey("p"))
                .filter(item -> ConditionEvaluator.holds(condition, item.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        assertThat(found).as(statement).containsExactlyInAnyOrderElementsOf(expected);
        if (ordered) {
            Comparator<Integer> up =
                    Comparator.comparing(id -> ((AttributeValue.N) items.get(id).get(sortKey)).value());
            assertThat(found).as(statement).isSortedAccordingTo(order.equals("ASC") ? up : up.reversed());
        }
    }

    /** The IDs of the matching items, read with a random page size; null if branches overlap. */
    private List<Integer> select(TestServer server, String statement) {
        String limit = random.nextBoolean() ? "" : ",\"Limit\":" + (1 + random.nextInt(7));
        List<Integer> found = new ArrayList<>();
        String token = "";
        do {
            String body = "{\"Statement\":\"" + statement + "\"" + limit + token + "}";
            if (server.call("ExecuteStatement", body).body().contains("Overlapping conditions with range keys")) {
                return null;
            }
            String response = call(server, "ExecuteStatement", body);
            Matcher ids = ID.matcher(response);
            while (ids.find()) {
                found.add(Integer.parseInt(ids.group(1)));
            }
            Matcher next = TOKEN.matcher(response);
            token = next.find() ? ",\"NextToken\":\"" + next.group(1) + "\"" : "";
        } while (!token.isEmpty());
        return found;
    }

    private static String call(TestServer server, String operation, String body) {
        var response = server.call(operation, body);
        assertThat(response.statusCode()).as("%s: %s", body, response.body()).isEqualTo(200);
        return response.body();
    }

    private static boolean isOfOnePartition(Condition condition) {
        return switch (condition) {
            case Condition.And(var left, var right) -> isOfOnePartition(left) || isOfOnePartition(right);
            case Condition.Compare(var left, var comparator, var ignored) ->
                comparator == Condition.Comparator.EQUAL && left.equals(path("h"));
            default -> false;
        };
    }

    /** Whether any possible item matches two branches of an OR, ignoring non-key conditions. */
    private static boolean hasSharedKeys(Condition condition, String sortKey) {
        return switch (condition) {
            case Condition.And(var left, var right) -> hasSharedKeys(left, sortKey) || hasSharedKeys(right, sortKey);
            case Condition.Or(var left, var right) ->
                hasSharedKeys(left, sortKey) || hasSharedKeys(right, sortKey) || shareKey(left, right, sortKey);
            default -> false;
        };
    }

    private static boolean shareKey(Condition left, Condition right, String sortKey) {
        return PARTITIONS.stream()
                .anyMatch(partition -> IntStream.range(-2, 40)
                        .mapToObj(halves -> new AttributeValue.N(
                                BigDecimal.valueOf(halves * 5L, 1).stripTrailingZeros()))
                        .map(sort -> Map.of("h", text(partition), sortKey, sort))
                        .anyMatch(key -> mayHold(left, key) && mayHold(right, key)));
    }

    /** Whether a condition can hold for an item with this key. May return a false positive. */
    private static boolean mayHold(Condition condition, Map<String, AttributeValue> key) {
        return switch (condition) {
            case Condition.And(var left, var right) -> mayHold(left, key) && mayHold(right, key);
            case Condition.Or(var left, var right) -> mayHold(left, key) || mayHold(right, key);
            default ->
                !key.keySet()
                                .containsAll(Paths.of(condition).stream()
                                        .map(Operand.Path::attribute)
                                        .toList())
                        || ConditionEvaluator.holds(condition, key);
        };
    }

    /** Branches that each specify the partition, and usually another condition. */
    private Condition branches() {
        Condition branches = branch();
        for (int i = random.nextInt(3); i > 0; i--) {
            branches = new Condition.Or(branches, branch());
        }
        return branches;
    }

    private Condition branch() {
        Condition partition = random.nextInt(4) > 0
                ? compare("h", Condition.Comparator.EQUAL, partition())
                : new Condition.In(path("h"), List.of(value(partition()), value(partition())));
        return random.nextInt(5) > 0 ? new Condition.And(partition, part()) : partition;
    }

    private Condition conjunction() {
        Condition condition = random.nextInt(3) == 0 ? branches() : part();
        for (int i = random.nextInt(4); i > 0; i--) {
            condition =
                    random.nextBoolean() ? new Condition.And(condition, part()) : new Condition.And(part(), condition);
        }
        return condition;
    }

    private Condition part() {
        return switch (random.nextInt(14)) {
            case 0, 1, 2 -> compare("h", Condition.Comparator.EQUAL, partition());
            case 3 -> new Condition.In(path("h"), List.of(value(partition()), value(partition())));
            case 4 ->
                new Condition.Or(
                        compare("h", Condition.Comparator.EQUAL, partition()),
                        compare("h", Condition.Comparator.EQUAL, partition()));
            case 5 -> new Condition.Test(Function.BEGINS_WITH, List.of(path("h"), value(text("a"))));
            case 6, 7 -> compare(anyNumber(), comparator(), number(random.nextInt(6)));
            case 8 -> {
                int low = random.nextInt(6);
                yield new Condition.Between(
                        path(anyNumber()), value(number(low)), value(number(low + random.nextInt(5))));
            }
            case 9 ->
                new Condition.In(
                        path(anyNumber()), List.of(value(number(random.nextInt(6))), value(number(random.nextInt(6)))));
            case 10 -> new Condition.Test(Function.ATTRIBUTE_NOT_EXISTS, List.of(path("p")));
            case 11, 12 -> new Condition.Or(sortKeyBranch(), sortKeyBranch());
            default -> new Condition.Not(new Condition.Or(part(), part()));
        };
    }

    private Condition sortKeyBranch() {
        Condition range = compare("r", comparator(), number(random.nextInt(10)));
        return random.nextInt(3) > 0 ? range : new Condition.And(range, part());
    }

    private Condition compare(String name, Condition.Comparator comparator, AttributeValue value) {
        return random.nextInt(4) == 0 && comparator != Condition.Comparator.EQUAL
                ? new Condition.Compare(value(value), comparator, path(name))
                : new Condition.Compare(path(name), comparator, value(value));
    }

    private Condition.Comparator comparator() {
        return Condition.Comparator.values()[random.nextInt(Condition.Comparator.values().length)];
    }

    private String anyNumber() {
        return random.nextBoolean() ? "r" : "p";
    }

    private AttributeValue partition() {
        return text(PARTITIONS.get(random.nextInt(PARTITIONS.size())));
    }

    private static Operand path(String name) {
        return new Operand.Path(List.of(new Operand.Name(name)));
    }

    private static Operand value(AttributeValue value) {
        return new Operand.Value("", value);
    }

    private static AttributeValue text(String text) {
        return new AttributeValue.S(text);
    }

    private static AttributeValue number(int number) {
        return new AttributeValue.N(BigDecimal.valueOf(number).stripTrailingZeros());
    }
}
