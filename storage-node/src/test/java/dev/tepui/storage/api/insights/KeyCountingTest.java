package dev.tepui.storage.api.insights;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.metrics.HotKeyMetrics;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys and units that each kind of request is counted with. Backticks stand for double quotes. */
class KeyCountingTest {
    private static final String TABLE = """
            {`TableName`: `%s`, `BillingMode`: `PAY_PER_REQUEST`,
             `AttributeDefinitions`: [{`AttributeName`: `pk`, `AttributeType`: `S`},
              {`AttributeName`: `sk`, `AttributeType`: `N`}, {`AttributeName`: `g`, `AttributeType`: `N`}],
             `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}, {`AttributeName`: `sk`, `KeyType`: `RANGE`}],
             `LocalSecondaryIndexes`: [{`IndexName`: `local`, `Projection`: {`ProjectionType`: `KEYS_ONLY`},
              `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}, {`AttributeName`: `g`, `KeyType`: `RANGE`}]}],
             `GlobalSecondaryIndexes`: [{`IndexName`: `byg`, `Projection`: {`ProjectionType`: `KEYS_ONLY`},
              `KeySchema`: [{`AttributeName`: `g`, `KeyType`: `HASH`}]}]}""";
    private static final String ITEM =
            "{`TableName`: `$T`, `Item`: {`pk`: {`S`: `a`}, `sk`: {`N`: `1`}, `g`: {`N`: `-7`}}}";
    private static final String REQUESTS = """
            GetItem            | {`TableName`: `$T`, `Key`: $A}                                    | a=0.5       |
            GetItem            | {`TableName`: `$T`, `Key`: $B, `ConsistentRead`: true}            | b=1.0       |
            BatchGetItem       | {`RequestItems`: {`$T`: {`Keys`: [$A, $B]}}}                      | a=0.5 b=0.5 |
            TransactGetItems   | {`TransactItems`: [{`Get`: {`TableName`: `$T`, `Key`: $A}}]}      | a=2.0       |
            PutItem            | {`TableName`: `$T`, `Item`: $B}                                   | b=1.0       |
            PutItem            | {`TableName`: `$T`, `Item`: $B, `ConditionExpression`: `pk = sk`} | b=1.0       |
            DeleteItem         | {`TableName`: `$T`, `Key`: $A}                                    | a=2.0 | -7=1.0
            UpdateItem         | {`TableName`: `$T`, `Key`: $A, `UpdateExpression`: `SET g = sk`} | a=3.0 | -7=1.0 1=1.0
            BatchWriteItem     | {`RequestItems`: {`$T`: [{`PutRequest`: {`Item`: $B}}]}}          | b=1.0       |
            TransactWriteItems | {`TransactItems`: [{`Delete`: {`TableName`: `$T`, `Key`: $A}}]}   | a=4.0 | -7=1.0
            Query              | {`TableName`: `$T`, $PK}                                          | a=0.5       |
            Query              | {`TableName`: `$T`, `IndexName`: `local`, $PK}                    | a=0.5       |
            Query              | {`TableName`: `$T`, `IndexName`: `byg`, $G}                       |       | -7=0.5
            Scan               | {`TableName`: `$T`}                                               |             |
            ExecuteStatement   | {`Statement`: `SELECT * FROM $T`}                                 |             |
            ExecuteStatement   | {`Statement`: `SELECT * FROM $T WHERE pk = 'a' AND sk = 1`}       | a=0.5       |
            ExecuteStatement   | {`Statement`: `SELECT * FROM $T WHERE pk IN ['a', 'b'] AND sk > -1`}|a=0.5 b=0.5|
            ExecuteStatement   | {`Statement`: `SELECT * FROM $T.byg WHERE g = -7`}                |       | -7=0.5
            ExecuteStatement   | {`Statement`: `INSERT INTO $T VALUE {'pk': 'b', 'sk': 1}`}        | b=1.0       |
            BatchExecuteStatement | {`Statements`: [{`Statement`: `SELECT * FROM $T WHERE $WHERE`}]}       | b=0.5 |
            ExecuteTransaction | {`TransactStatements`: [{`Statement`: `DELETE FROM $T WHERE $WHERE`}]}    | b=2.0 |
            """;

    private static TestServer server;
    private static int tables;

    /** The indexes whose capacity is exhausted; an empty name stands for the table. */
    private static volatile Set<String> exhausted = Set.of();

    private final String table = "t" + (100 + tables++);

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void createTable(boolean limited, String mode) {
        exhausted = Set.of();
        server.pool().limit(limited ? any -> new Exhaustible() : TableCapacities.UNLIMITED);
        succeed("CreateTable", TABLE.formatted(table));
        succeed("PutItem", ITEM);
        for (String index : List.of("", "`IndexName`: `byg`,")) {
            succeed(
                    "UpdateContributorInsights",
                    "{`TableName`: `$T`, %s `ContributorInsightsAction`: `ENABLE`, `ContributorInsightsMode`: `%s`}"
                            .formatted(index, mode));
        }
    }

    private HttpResponse<String> call(String operation, String body) {
        return server.call(
                operation,
                body.replace("$T", table)
                        .replace("$A", "{`pk`: {`S`: `a`}, `sk`: {`N`: `1`}}")
                        .replace("$B", "{`pk`: {`S`: `b`}, `sk`: {`N`: `1`}}")
                        .replace("$PK", keyCondition("pk", "{`S`: `a`}"))
                        .replace("$G", keyCondition("g", "{`N`: `-7`}"))
                        .replace("$WHERE", "pk = 'b' AND sk = 1")
                        .replace('`', '"'));
    }

    private static String keyCondition(String name, String value) {
        return "`KeyConditionExpression`: `%s = :v`, `ExpressionAttributeValues`: {`:v`: %s}".formatted(name, value);
    }

    private JsonObject succeed(String operation, String body) {
        HttpResponse<String> response = call(operation, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    /** Returns the entries as key=count, or null if there are none. */
    private String keys(String list, boolean ofIndex) {
        JsonArray keys = succeed("DescribeHotKeys", "{`TableName`: `$T`" + (ofIndex ? ", `IndexName`: `byg`}" : "}"))
                .getJsonArray(list);
        return keys.isEmpty()
                ? null
                : keys.stream()
                        .map(JsonObject.class::cast)
                        .map(one -> one.getJsonObject("Key")
                                        .getJsonObject(ofIndex ? "g" : "pk")
                                        .getString(ofIndex ? "N" : "S")
                                + "=" + one.getDouble("Count"))
                        .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(textBlock = REQUESTS, delimiter = '|')
    void shouldCountTheUnitsOfEachKey(String operation, String request, String ofTable, String ofIndex) {
        createTable(false, "ACCESSED_AND_THROTTLED_KEYS");

        assertThat(call(operation, request).body()).doesNotContain("ValidationException", "InternalServerError");

        assertThat(keys("MostAccessedKeys", false)).isEqualTo(ofTable);
        assertThat(keys("MostAccessedKeys", true)).isEqualTo(ofIndex);
        assertThat(keys("MostThrottledKeys", false)).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''  | GetItem            | {`TableName`: `$T`, `Key`: $A}                                  | a=1.0       |
            ''  | BatchGetItem       | {`RequestItems`: {`$T`: {`Keys`: [$A, $B]}}}                    | a=1.0 b=1.0 |
            ''  | TransactGetItems   | {`TransactItems`: [{`Get`: {`TableName`: `$T`, `Key`: $B}}]}    | b=1.0       |
            ''  | PutItem            | {`TableName`: `$T`, `Item`: $B}                                 | b=1.0       |
            ''  | BatchWriteItem     | {`RequestItems`: {`$T`: [{`PutRequest`: {`Item`: $B}}]}}        | b=1.0       |
            ''  | TransactWriteItems | {`TransactItems`: [{`Delete`: {`TableName`: `$T`, `Key`: $A}}]} | a=1.0       |
            ''  | Query              | {`TableName`: `$T`, $PK}                                        | a=1.0       |
            ''  | ExecuteStatement   | {`Statement`: `SELECT * FROM $T WHERE $WHERE`}                  | b=1.0       |
            ''  | Scan               | {`TableName`: `$T`}                                             |             |
            byg | Query              | {`TableName`: `$T`, `IndexName`: `byg`, $G}                     |      | -7=1.0
            byg | DeleteItem         | {`TableName`: `$T`, `Key`: $A}                                  |      | -7=1.0
            """)
    void shouldCountTheThrottledKeys(String limit, String operation, String request, String ofTable, String ofIndex) {
        createTable(true, "THROTTLED_KEYS");
        succeed("GetItem", "{`TableName`: `$T`, `Key`: $A}");
        exhausted = Set.of(limit);

        assertThat(call(operation, request).statusCode()).isEqualTo(400);

        assertThat(keys("MostThrottledKeys", false)).isEqualTo(ofTable);
        assertThat(keys("MostThrottledKeys", true)).isEqualTo(ofIndex);
        assertThat(keys("MostAccessedKeys", false)).isNull();
    }

    @Test
    void shouldExportTheShareButNotTheKey() {
        createTable(false, "ACCESSED_AND_THROTTLED_KEYS");
        succeed("PutItem", "{`TableName`: `$T`, `Item`: $B}");
        succeed("BatchGetItem", "{`RequestItems`: {`$T`: {`Keys`: [$A, $B]}}}");

        KeyCounters counters = server.pool().environment(server.pool(), 0).keyCounters();
        assertThat(new HotKeyMetrics(server.pool()::current, counters)
                        .collect().getFirst().samples.stream()
                                .filter(sample -> sample.labelValues.contains(table))
                                .map(sample -> sample.labelValues + " " + sample.value))
                .containsExactly("[" + table + ", ] 0.75", "[" + table + ", byg] 0.0");
    }

    @Test
    void shouldRejectAChangeWhileTheTableIsBeingCreated() {
        succeed("CreateTable", TABLE.formatted(table));
        server.pool().setStatus(table, Table.Status.CREATING);

        assertThat(call("UpdateContributorInsights", "{`TableName`: `$T`, `ContributorInsightsAction`: `ENABLE`}")
                        .body())
                .contains("ValidationException", "TableStatus must be ACTIVE");
    }

    private static final class Exhaustible implements TableCapacity {
        @Override
        public Throttled throttled(String indexOrNull, Units units) {
            return hasRoom(indexOrNull, units) ? null : new Throttled(Limit.PROVISIONED, 1);
        }

        @Override
        public boolean hasRoom(String indexOrNull, Units units) {
            return !exhausted.contains(Objects.requireNonNullElse(indexOrNull, ""));
        }

        @Override
        public void take(String indexOrNull, Units units, double amount) {}
    }
}
