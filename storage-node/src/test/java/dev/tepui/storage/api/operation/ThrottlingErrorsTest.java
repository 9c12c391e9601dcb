package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.capacity.FixedCapacities;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import dev.tepui.testing.IntegrationTest;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The capacity that requests consume, and the errors that clients get when it is exhausted. */
@Timeout(60)
@IntegrationTest
class ThrottlingErrorsTest {
    private static final ScalableDimension READS = new ScalableDimension("orders", null, Units.READ);
    private static final ScalableDimension WRITES = new ScalableDimension("orders", null, Units.WRITE);
    private static final ScalableDimension INDEX_READS = new ScalableDimension("orders", "by-state", Units.READ);
    private static final ScalableDimension INDEX_WRITES = new ScalableDimension("orders", "by-state", Units.WRITE);
    private static final double PLENTY = 1_000_000;
    private static final Pattern UNITS = Pattern.compile("'CapacityUnits':([0-9.]+)");
    private static final String PROVISIONED = "The level of configured provisioned throughput for the table was"
            + " exceeded. Consider increasing your provisioning level with the UpdateTable API.";

    private final TestServer server = new TestServer();
    private final FixedCapacities capacities = new FixedCapacities()
            .set(READS, Limit.PROVISIONED, PLENTY)
            .set(WRITES, Limit.PROVISIONED, PLENTY)
            .set(INDEX_READS, Limit.PROVISIONED, PLENTY)
            .set(INDEX_WRITES, Limit.PROVISIONED, PLENTY);

    @BeforeEach
    void createTables() {
        ok("CreateTable", """
                {'TableName':'orders','ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':5},
                 'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'},
                   {'AttributeName':'state','AttributeType':'S'}],
                 'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
                 'GlobalSecondaryIndexes':[{'IndexName':'by-state','Projection':{'ProjectionType':'ALL'},
                   'KeySchema':[{'AttributeName':'state','KeyType':'HASH'}],
                   'ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':5}}]}""");
        ok("CreateTable", """
                {'TableName':'free','BillingMode':'PAY_PER_REQUEST',
                 'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],
                 'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}""");
        server.pool().limit(capacities);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Apostrophes stand for double quotes in requests and responses. */
    private HttpResponse<String> call(String operation, String request) {
        return server.call(operation, request.replace('\'', '"').replace('~', '\''));
    }

    private String ok(String operation, String request) {
        HttpResponse<String> response = call(operation, request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().replace('"', '\'');
    }

    private String rejected(String operation, String request) {
        HttpResponse<String> response = call(operation, request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        return response.body().replace('"', '\'');
    }

    private static String put(String id, String more) {
        return "{'TableName':'orders','Item':{'id':{'S':'" + id + "'}" + more + "}}";
    }

    private static String key(String id) {
        return "'TableName':'orders','Key':{'id':{'S':'" + id + "'}}";
    }

    private static String list(int count, String each) {
        return IntStream.range(0, count)
                .mapToObj(i -> each.replace("$", Integer.toString(i)))
                .collect(Collectors.joining(","));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PROVISIONED | ProvisionedThroughputExceeded",
                "ON_DEMAND_MAXIMUM | MaxOnDemandThroughputExceeded",
                "TABLE_QUOTA | AccountLimitExceeded",
                "POOL_QUOTA | AccountLimitExceeded"
            })
    void shouldNameTheLimitTheOperationAndTheResource(Limit limit, String reason) {
        capacities.set(READS, limit, 0).set(WRITES, limit, 0).set(INDEX_READS, limit, 0);
        String table = "'resource':'arn:aws:dynamodb:us-east-1:000000000000:table/orders'}]}";

        assertThat(rejected("GetItem", "{" + key("a") + "}"))
                .endsWith("hrottlingReasons':[{'reason':'TableRead" + reason + "'," + table);
        assertThat(rejected("PutItem", put("a", "")))
                .endsWith("hrottlingReasons':[{'reason':'TableWrite" + reason + "'," + table);
        assertThat(rejected("Scan", "{'TableName':'orders','IndexName':'by-state'}"))
                .endsWith("hrottlingReasons':[{'reason':'IndexRead" + reason + "',"
                        + table.replace("orders", "orders/index/by-state"));
        assertThat(server.used()).containsEntry("throttled orders TableRead" + reason, 1.0);
    }

    /** SDKs find the reasons only where DynamoDB puts them. */
    @Test
    void shouldFormatErrorsAsDynamoDbDoes() {
        capacities.set(WRITES, Limit.PROVISIONED, -3).set(READS, Limit.ON_DEMAND_MAXIMUM, 0);

        assertThat(rejected("PutItem", put("a", "")))
                .startsWith("{'__type':'com.amazonaws.dynamodb.v20120810#ProvisionedThroughputExceededException',"
                        + "'message':'" + PROVISIONED + "','ThrottlingReasons':[{'reason':");
        assertThat(rejected("GetItem", "{" + key("a") + "}"))
                .startsWith("{'__type':'com.amazon.coral.availability#ThrottlingException','message':'Throughput"
                        + " exceeds the maximum OnDemandThroughput configured on table or index',")
                .contains("','throttlingReasons':[{'reason':");
        assertThat(call("PutItem", put("a", "")).headers().firstValue("x-amz-retry-after"))
                .hasValue(Long.toString(FixedCapacities.RETRY_AFTER_MILLIS));
    }

    /** The capacity that a response reports has been charged to the table and its index. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "PutItem | 'TableName':'orders','Item':{'id':{'S':'b'},'state':{'S':'new'},'v':{'S':'$'}}",
                "UpdateItem | 'TableName':'orders','Key':{'id':{'S':'a'}},'UpdateExpression':'REMOVE v'",
                "DeleteItem | 'TableName':'orders','Key':{'id':{'S':'a'}}",
                "DeleteItem | 'TableName':'orders','Key':{'id':{'S':'none'}}",
                "BatchWriteItem | 'RequestItems':{'orders':[{'DeleteRequest':{'Key':{'id':{'S':'a'}}}},"
                        + "{'PutRequest':{'Item':{'id':{'S':'b'},'v':{'S':'$'}}}}]}",
                "TransactWriteItems | 'TransactItems':[{'Delete':{'TableName':'orders','Key':{'id':{'S':'a'}}}},"
                        + "{'Put':{'TableName':'orders','Item':{'id':{'S':'b'},'v':{'S':'$'}}}}]",
                "ExecuteStatement | 'Statement':'DELETE FROM orders WHERE id=~a~'",
                "BatchExecuteStatement | 'Statements':[{'Statement':'DELETE FROM orders WHERE id=~a~'}]",
                "ExecuteTransaction | 'TransactStatements':[{'Statement':'DELETE FROM orders WHERE id=~a~'}]",
                "GetItem | 'TableName':'orders','Key':{'id':{'S':'a'}},'ConsistentRead':true",
                "GetItem | 'TableName':'orders','Key':{'id':{'S':'none'}}",
                "BatchGetItem | 'RequestItems':{'orders':{'Keys':[{'id':{'S':'a'}},{'id':{'S':'none'}}]}}",
                "TransactGetItems | 'TransactItems':[{'Get':{'TableName':'orders','Key':{'id':{'S':'a'}}}}]",
                "Query | 'TableName':'orders','KeyConditionExpression':'id=:a',"
                        + "'ExpressionAttributeValues':{':a':{'S':'a'}}",
                "Scan | 'TableName':'orders','ConsistentRead':true",
                "Scan | 'TableName':'orders','IndexName':'by-state'",
                "ExecuteStatement | 'Statement':'SELECT * FROM orders'",
                "BatchExecuteStatement | 'Statements':[{'Statement':'SELECT * FROM orders WHERE id=~a~'}]"
            })
    void shouldChargeWhatTheResponseReports(String operation, String request) {
        String large = "x".repeat(9_000);
        ok("PutItem", put("a", ",'state':{'S':'new'},'v':{'S':'" + large + "'}"));
        double before = left();

        String response = ok(operation, "{'ReturnConsumedCapacity':'TOTAL'," + request.replace("$", large) + "}");

        double reported = UNITS.matcher(response)
                .results()
                .mapToDouble(units -> Double.parseDouble(units.group(1)))
                .sum();
        assertThat(before - left()).as(response).isEqualTo(reported).isPositive();
        assertThat(server.used()).allSatisfy((name, sum) -> assertThat(name).doesNotStartWith("throttled"));
    }

    private double left() {
        return capacities.left(READS)
                + capacities.left(WRITES)
                + capacities.left(INDEX_READS)
                + capacities.left(INDEX_WRITES);
    }

    @Test
    void shouldLetAPageOverdrawTheCapacity() {
        for (int i = 0; i < 4; i++) {
            ok("PutItem", put("large" + i, ",'v':{'S':'" + "x".repeat(350_000) + "'}"));
        }
        capacities.set(READS, Limit.PROVISIONED, 5);

        assertThat(ok("Scan", "{'TableName':'orders'}")).contains("LastEvaluatedKey");

        assertThat(capacities.left(READS)).isBetween(-130.0, -120.0);
        assertThat(rejected("GetItem", "{" + key("a") + "}")).contains("TableReadProvisionedThroughputExceeded");
    }

    @Test
    void shouldThrottleAWriteOnlyIfItChangesAnExhaustedIndex() {
        ok("PutItem", put("shown", ",'state':{'S':'new'}"));
        ok("PutItem", put("hidden", ""));
        capacities.set(INDEX_WRITES, Limit.PROVISIONED, 0);
        double before = capacities.left(WRITES);

        assertThat(rejected("PutItem", put("other", ",'state':{'S':'new'}")))
                .contains("for one or more global secondary indexes of the table was exceeded.")
                .contains("UpdateTable API',")
                .contains("'IndexWriteProvisionedThroughputExceeded'")
                .contains("table/orders/index/by-state'");
        rejected("UpdateItem", "{" + key("shown") + ",'UpdateExpression':'SET v=id'}");
        rejected("DeleteItem", "{" + key("shown") + "}");
        rejected("PutItem", put("shown", ""));
        assertThat(capacities.left(WRITES)).isEqualTo(before);
        assertThat(server.used()).containsEntry("throttled orders IndexWriteProvisionedThroughputExceeded", 4.0);

        assertThat(ok("GetItem", "{" + key("shown") + "}"))
                .isEqualTo("{'Item':{'id':{'S':'shown'},'state':{'S':'new'}}}");
        ok("PutItem", put("shown", ",'state':{'S':'new'}"));
        ok("PutItem", put("third", ""));
        ok("UpdateItem", "{" + key("hidden") + ",'UpdateExpression':'SET v=id'}");
        ok("DeleteItem", "{" + key("hidden") + "}");
        ok("DeleteItem", "{" + key("none") + "}");
    }

    @Test
    void shouldReturnThrottledBatchItemsAsUnprocessed() {
        String puts = list(25, "{'PutRequest':{'Item':{'id':{'S':'$'}}}}");
        String keys = list(25, "{'id':{'S':'$'}}");
        capacities.set(WRITES, Limit.PROVISIONED, 10).set(READS, Limit.PROVISIONED, 10);

        assertThat(ok("BatchWriteItem", "{'RequestItems':{'orders':[" + puts + "]}}")
                        .split("PutRequest"))
                .hasSize(1 + 15);
        assertThat(ok("BatchGetItem", "{'RequestItems':{'orders':{'ConsistentRead':true,'Keys':[" + keys + "]}}}"))
                .contains("'UnprocessedKeys':{'orders':{'Keys':[");
        assertThat(server.used()).containsEntry("throttled orders TableWriteProvisionedThroughputExceeded", 15.0);

        assertThat(rejected("BatchWriteItem", "{'RequestItems':{'orders':[" + puts + "]}}"))
                .contains("#ProvisionedThroughputExceededException", "TableWrite");
        assertThat(rejected("BatchGetItem", "{'RequestItems':{'orders':{'Keys':[" + keys + "]}}}"))
                .contains("#ProvisionedThroughputExceededException", "TableRead");
        String one = list(1, "{'PutRequest':{'Item':{'id':{'S':'$'}}}}");
        assertThat(ok("BatchWriteItem", "{'RequestItems':{'orders':[" + one + "],'free':[" + one + "]}}"))
                .startsWith("{'UnprocessedItems':{'orders':[")
                .doesNotContain("'free'");
    }

    @Test
    void shouldChargeFailedConditions() {
        capacities.set(WRITES, Limit.PROVISIONED, 10);
        String conditional = "{" + key("a") + ",'ConditionExpression':'attribute_exists(id)'}";

        for (int i = 0; i < 10; i++) {
            assertThat(rejected("DeleteItem", conditional)).contains("ConditionalCheckFailed");
        }

        assertThat(rejected("DeleteItem", conditional)).contains("TableWriteProvisionedThroughputExceeded");
        assertThat(capacities.left(WRITES)).isZero();
    }

    @Test
    void shouldChargeTransactionsThatAreCancelled() {
        capacities.set(WRITES, Limit.PROVISIONED, 4);
        String transaction = "{'TransactItems':[{'Put':" + put("a", "") + "},{'ConditionCheck':{" + key("b")
                + ",'ConditionExpression':'attribute_exists(id)'}}]}";

        assertThat(rejected("TransactWriteItems", transaction)).contains("[None, ConditionalCheckFailed]");

        assertThat(capacities.left(WRITES)).isZero();
        assertThat(rejected("TransactWriteItems", transaction))
                .contains("#ProvisionedThroughputExceededException", PROVISIONED);
    }

    @Test
    void shouldReportWhichActionsOfATransactionAreThrottled() {
        capacities.set(WRITES, Limit.PROVISIONED, 0).set(READS, Limit.ON_DEMAND_MAXIMUM, 0);
        String free = "{'TableName':'free','Item':{'id':{'S':'a'}}}";

        assertThat(rejected(
                        "TransactWriteItems", "{'TransactItems':[{'Put':" + free + "},{'Put':" + put("a", "") + "}]}"))
                .contains("#TransactionCanceledException", "[None, ProvisionedThroughputExceeded]")
                .contains("{'Code':'ProvisionedThroughputExceeded','Message':'" + PROVISIONED + "'}");
        assertThat(ok("Scan", "{'TableName':'free','Select':'COUNT'}")).contains("'Count':0");
        String get = "{'Get':{'TableName':'free','Key':{'id':{'S':'a'}}}}";
        assertThat(rejected("TransactGetItems", "{'TransactItems':[{'Get':{" + key("a") + "}}," + get + "]}"))
                .contains("[ThrottlingError, None]");
    }

    @Test
    void shouldReportThrottlingPerStatement() {
        capacities.set(WRITES, Limit.PROVISIONED, 0).set(READS, Limit.ON_DEMAND_MAXIMUM, 0);

        assertThat(ok(
                        "BatchExecuteStatement",
                        "{'Statements':[{'Statement':'INSERT INTO orders VALUE {~id~:~a~}'},"
                                + "{'Statement':'INSERT INTO free VALUE {~id~:~a~}'}]}"))
                .startsWith("{'Responses':[{'Error':{'Code':'ProvisionedThroughputExceeded','Message':'" + PROVISIONED
                        + "'},'TableName':'orders'},{'TableName':'free'}]");
        assertThat(ok("BatchExecuteStatement", "{'Statements':[{'Statement':'SELECT * FROM orders WHERE id=~a~'}]}"))
                .contains("'Code':'ThrottlingError'");
        assertThat(rejected("ExecuteStatement", "{'Statement':'SELECT * FROM orders'}"))
                .contains("#ThrottlingException", "TableReadMaxOnDemandThroughputExceeded");
    }
}
