package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.partiql.compiler.PartiQlRendering;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.NaiveEvaluator;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.RandomExpressions;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares random PartiQL statements with a reference: a SELECT with a filter over a full scan, and a write with the
 * equivalent single-item request. {@code -Dstatements=10000} runs longer.
 */
@Independent
@Timeout(600)
@IntegrationTest
class StatementDifferentialTest {
    private static final int ROUNDS = Integer.getInteger("statements", RandomCases.of(400));
    private static final int PARTITIONS = 3;
    private static final int SORT_KEYS = 5;

    private static final TableDefinition TABLE = TableDefinition.of("""
            {"TableName":"statements","BillingMode":"PAY_PER_REQUEST",
             "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"N"},
                                     {"AttributeName":"sk","AttributeType":"N"}],
             "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"sk","KeyType":"RANGE"}]}""");

    @AutoClose
    private final TestServer server = new TestServer();

    @AutoClose
    private final ApiClient tepui = new ApiClient(server.port());

    private final Random random = new Random(Seed.of(StatementDifferentialTest.class));
    private final RandomExpressions expressions = new RandomExpressions(random);

    @BeforeEach
    void createTable() {
        tepui.createTable(TABLE);
    }

    @Test
    void shouldSelectWhatAFilterOverAFullScanFinds() {
        for (int i = 0; i < PARTITIONS * SORT_KEYS; i++) {
            Map<String, Object> key = key(i / SORT_KEYS, i % SORT_KEYS);
            tepui.store(TABLE.name(), key, item(key));
        }
        List<Map<String, Object>> all = tepui.items(TABLE.name());

        int valid = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Condition where = random.nextBoolean() ? branch() : new Condition.Or(branch(), branch());
            PartiQlRendering text = new PartiQlRendering();
            Map<String, Object> select = statement("SELECT * FROM statements WHERE " + text.of(where), text);
            select.put("Limit", 1 + random.nextInt(20));

            Response page = tepui.send(Request.of("ExecuteStatement", select));

            if (page.succeeded()) {
                assertThat(allPages(select, page))
                        .as("%s", select)
                        .containsExactlyInAnyOrderElementsOf(all.stream()
                                .filter(item ->
                                        NaiveEvaluator.holds(where, NaiveEvaluator.plain(Json.attributes(item))))
                                .toList());
                valid++;
            } else {
                assertThat(page.error()).as("%s", select).isEqualTo(Response.VALIDATION);
            }
        }
        assertThat(valid).as("valid statements").isGreaterThan(ROUNDS / 3);
    }

    private List<Map<String, Object>> allPages(Map<String, Object> select, Response first) {
        List<Map<String, Object>> items = new ArrayList<>(first.items());
        Response page = first;
        while (page.body().get("NextToken") instanceof String token) {
            select.put("NextToken", token);
            page = tepui.require("ExecuteStatement", select);
            items.addAll(page.items());
        }
        return items;
    }

    /** Conditions on the keys, from which the planner derives ranges, and sometimes a filter. */
    private Condition branch() {
        Condition branch = keyCondition("pk", PARTITIONS);
        for (int i = random.nextInt(3); i > 0; i--) {
            branch = new Condition.And(branch, keyCondition("sk", SORT_KEYS));
        }
        return random.nextInt(3) == 0 ? new Condition.And(branch, expressions.condition(1)) : branch;
    }

    private Condition keyCondition(String name, int values) {
        Operand key = new Operand.Path(List.of(new Operand.Name(name)));
        int value = random.nextInt(values);
        Condition.Comparator[] comparators = Condition.Comparator.values();
        return switch (random.nextInt(name.equals("pk") ? 6 : 4)) {
            case 0, 1 -> new Condition.Compare(key, comparators[random.nextInt(comparators.length)], number(value));
            case 2 -> new Condition.Between(key, number(value), number(value + random.nextInt(3)));
            case 3 -> new Condition.In(key, List.of(number(value), number(value + 1 + random.nextInt(2))));
            default -> new Condition.Compare(key, Condition.Comparator.EQUAL, number(value));
        };
    }

    private static Operand number(int value) {
        return new Operand.Value("", new AttributeValue.N(BigDecimal.valueOf(value)));
    }

    @Test
    void shouldUpdateLikeUpdateItem() {
        int applied = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Update update = expressions.updateExpression();
            if (update.actions().stream().allMatch(PartiQlRendering::canWrite)) {
                PartiQlRendering text = new PartiQlRendering();
                String statement = "UPDATE statements " + text.of(update) + " WHERE pk = 0 AND sk = 0";
                Request updateItem = RandomExpressionRequests.of(update);

                applied += compare(statement(statement, text), "UpdateItem", updateItem.parameters()) ? 1 : 0;
            }
        }
        assertThat(applied).as("updates that were applied").isGreaterThan(ROUNDS / 20);
    }

    @Test
    void shouldDeleteLikeDeleteItem() {
        int applied = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Condition condition = expressions.condition(1);
            PartiQlRendering text = new PartiQlRendering();
            String statement = "DELETE FROM statements WHERE pk = 0 AND sk = 0 AND (" + text.of(condition) + ")";
            Request deleteItem = RandomExpressionRequests.of(condition);

            applied += compare(statement(statement, text), "DeleteItem", deleteItem.parameters()) ? 1 : 0;
        }
        assertThat(applied).as("deletes that were applied").isGreaterThan(ROUNDS / 20);
    }

    /** Applies a statement and a single-item request to the same random item. Returns whether they succeeded. */
    private boolean compare(Map<String, Object> statement, String operation, Map<String, Object> parameters) {
        Map<String, Object> key = key(0, 0);
        Map<String, Object> item = item(key);
        parameters.putAll(Map.of("TableName", TABLE.name(), "Key", key, "ReturnValues", "NONE"));
        tepui.store(TABLE.name(), key, item);
        Response expected = tepui.send(Request.of(operation, parameters));
        Map<String, Object> expectedItem = tepui.item(TABLE.name(), key);
        tepui.store(TABLE.name(), key, item);

        Response response = tepui.send(Request.of("ExecuteStatement", statement));

        String description = statement + " on " + item + ": " + response + ", expected " + expected;
        assertThat(response.error()).as(description).isEqualTo(expected.error());
        assertThat(tepui.item(TABLE.name(), key)).as(description).isEqualTo(expectedItem);
        return response.succeeded();
    }

    private static Map<String, Object> statement(String statement, PartiQlRendering text) {
        Map<String, Object> request = new TreeMap<>(Map.of("Statement", statement, "ConsistentRead", true));
        if (!text.parameters().isEmpty()) {
            request.put(
                    "Parameters",
                    text.parameters().stream()
                            .map(value -> Json.of(Map.of("value", value)).get("value"))
                            .toList());
        }
        return request;
    }

    private static Map<String, Object> key(int partition, int sort) {
        return Map.of("pk", Map.of("N", Integer.toString(partition)), "sk", Map.of("N", Integer.toString(sort)));
    }

    private Map<String, Object> item(Map<String, Object> key) {
        Map<String, Object> item = Json.of(expressions.item());
        item.putAll(key);
        return item;
    }
}
