package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Gate;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Sends requests to a server whose gates are occupied by other requests for the same table. */
class OverloadTest {
    private static final String KEY = "{\"pk\":{\"S\":\"a\"}}";
    private static final String TABLE = "\"TableName\":\"orders\"";
    private static final String PUT = "{" + TABLE + ",\"Item\":" + KEY + "}";
    private static final String GET = "{" + TABLE + ",\"Key\":" + KEY + "}";
    private static final String INSERT = "{\"Statement\":\"INSERT INTO orders VALUE {'pk':'a'}\"}";
    private static final String STREAM_AND_VECTORS = """
            "StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"},
            "VectorIndexes":[{"IndexName":"near","VectorAttribute":{"AttributeName":"v"},"Dimensions":1,
              "DistanceFunction":"EUCLIDEAN","Projection":{"ProjectionType":"KEYS_ONLY"}}],""";
    private static final String SEARCH =
            "{" + TABLE + ",\"IndexName\":\"near\",\"SearchVector\":[{\"N\":\"1\"}],\"TopK\":1}";
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        String created = server.call(
                        "CreateTable",
                        "{" + TABLE + ",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}],"
                                + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                                + STREAM_AND_VECTORS + "\"BillingMode\":\"PAY_PER_REQUEST\"}")
                .body();
        assertThat(created).contains("TableDescription");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private CompletableFuture<HttpResponse<String>> call(String operation, String body) {
        return CompletableFuture.supplyAsync(() -> server.call(operation, body), Thread.ofVirtual()::start);
    }

    static Stream<Arguments> requests() {
        String keys = "\"KeyConditionExpression\":\"pk = :a\",\"ExpressionAttributeValues\":{\":a\":{\"S\":\"a\"}}";
        return Stream.of(
                Arguments.of(Gate.WRITES, "PutItem", PUT),
                Arguments.of(Gate.WRITES, "UpdateItem", GET),
                Arguments.of(
                        Gate.WRITES,
                        "BatchWriteItem",
                        "{\"RequestItems\":{\"orders\":[{\"PutRequest\":{\"Item\":" + KEY + "}}]}}"),
                Arguments.of(Gate.WRITES, "TransactWriteItems", "{\"TransactItems\":[{\"Put\":" + PUT + "}]}"),
                Arguments.of(Gate.WRITES, "ExecuteStatement", INSERT),
                Arguments.of(Gate.WRITES, "ExecuteTransaction", "{\"TransactStatements\":[" + INSERT + "]}"),
                Arguments.of(Gate.READS, "GetItem", GET),
                Arguments.of(Gate.READS, "BatchGetItem", "{\"RequestItems\":{\"orders\":{\"Keys\":[" + KEY + "]}}}"),
                Arguments.of(Gate.READS, "TransactGetItems", "{\"TransactItems\":[{\"Get\":" + GET + "}]}"),
                Arguments.of(Gate.READS, "Query", "{" + TABLE + "," + keys + "}"),
                Arguments.of(Gate.READS, "SearchVectors", SEARCH),
                Arguments.of(Gate.READS, "Scan", "{" + TABLE + "}"),
                Arguments.of(Gate.READS, "ExecuteStatement", "{\"Statement\":\"SELECT * FROM orders\"}"));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void shouldThrottleWithoutEffectAfterTheMaximumWait(Gate gate, String operation, String body) {
        server.occupy(gate, "orders", 10);
        CompletableFuture<HttpResponse<String>> response = call(operation, body);
        server.awaitWaiting(gate, 10);

        server.admissionTime().pass(2 * Admission.WAIT_MAX_MILLIS);

        String reason =
                gate == Gate.WRITES ? "TableWriteKeyRangeThroughputExceeded" : "TableReadKeyRangeThroughputExceeded";
        assertThat(response.join().statusCode()).isEqualTo(400);
        assertThat(response.join().body())
                .contains("#ThrottlingException", "[{\"reason\":\"" + reason + "\",\"resource\":\"" + ARN + "\"}]");
        assertThat(server.admissions()).containsExactly("timeout orders");
        assertThat(server.call("GetItem", GET).body()).isEqualTo("{}");
    }

    @Test
    void shouldThrottleAStreamRead() {
        String stream = "{\"StreamArn\":\"" + find("DescribeTable", "{" + TABLE + "}", "LatestStreamArn") + "\"";
        String shard = find("DescribeStream", stream + "}", "ShardId");
        String iterator = find(
                "GetShardIterator",
                stream + ",\"ShardIteratorType\":\"LATEST\",\"ShardId\":\"" + shard + "\"}",
                "ShardIterator");

        shouldThrottleWithoutEffectAfterTheMaximumWait(
                Gate.READS, "GetRecords", "{\"ShardIterator\":\"" + iterator + "\"}");
    }

    /** Returns the first string of a name in the response. */
    private String find(String operation, String body, String name) {
        return server.call(operation, body)
                .body()
                .split("\"" + name + "\":\"")[1]
                .split("\"")[0];
    }

    @Test
    void shouldThrottleEachStatementOfABatchAndCountTheRequestOnce() {
        server.occupy(Gate.WRITES, "orders", 10);
        CompletableFuture<HttpResponse<String>> response =
                call("BatchExecuteStatement", "{\"Statements\":[" + INSERT + "," + INSERT.replace("'a'", "'b'") + "]}");
        server.awaitWaiting(Gate.WRITES, 10);

        server.admissionTime().pass(2 * Admission.WAIT_MAX_MILLIS);

        assertThat(response.join().body().split("\"Code\":\"ThrottlingError\"")).hasSize(3);
        assertThat(server.admissions()).containsExactly("timeout orders");
    }

    @Test
    void shouldServeAWaitingRequestWhenThereIsRoom() {
        Runnable makeRoom = server.occupy(Gate.WRITES, "orders", 2);
        CompletableFuture<HttpResponse<String>> response = call("PutItem", PUT);
        server.awaitWaiting(Gate.WRITES, 2);
        assertThat(server.call("DescribeTable", "{" + TABLE + "}").statusCode()).isEqualTo(200);

        makeRoom.run();

        assertThat(response.join().statusCode()).isEqualTo(200);
        assertThat(server.call("GetItem", GET).body()).contains(KEY);
    }

    @Test
    void shouldBeRetriedByAnSdkWithItsDefaults() {
        server.occupy(Gate.WRITES, "orders", 10);
        try (DynamoDbClient client = DynamoDbClient.builder()
                .endpointOverride(server.uri())
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create("key", "secret"))
                .build()) {
            CompletableFuture<?> put = CompletableFuture.runAsync(
                    () -> client.putItem(
                            request -> request.tableName("orders").item(Map.of("pk", AttributeValue.fromS("a")))),
                    Thread.ofVirtual()::start);
            server.awaitWaiting(Gate.WRITES, 10);

            // The requests that occupy the window stop counting meanwhile.
            server.admissionTime().pass(2 * Admission.WAIT_MAX_MILLIS);

            put.join();
        }
        assertThat(server.admissions()).containsExactly("timeout orders", "admitted orders");
        assertThat(server.call("GetItem", GET).body()).contains(KEY);
    }

    @Test
    void shouldDropTheWriteOfAClientThatHasDisconnected() throws IOException {
        Runnable makeRoom = server.occupy(Gate.WRITES, "orders", 2);
        try (Socket socket = new Socket(server.uri().getHost(), server.port())) {
            String request = "POST / HTTP/1.1\r\nHost: db\r\nContent-Type: application/x-amz-json-1.0\r\n"
                    + "X-Amz-Target: DynamoDB_20120810.PutItem\r\nContent-Length: " + PUT.length() + "\r\n\r\n" + PUT;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            server.awaitWaiting(Gate.WRITES, 2);
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read())
                    .as("the server has noticed")
                    .isEqualTo(-1);
        }
        // The event loop closes the socket first, and notifies the request in a later task.
        server.call("DescribeTable", "{" + TABLE + "}");

        makeRoom.run();

        await().untilAsserted(() -> assertThat(server.admissions()).containsExactly("disconnected orders"));
        assertThat(server.call("GetItem", GET).body()).isEqualTo("{}");
    }

    @Test
    void shouldDelayTheRejectionWhenTheQueueIsFull() {
        server.occupy(Gate.WRITES, "orders", 3_000);
        long startNanos = System.nanoTime();

        HttpResponse<String> response = server.call("PutItem", PUT);

        assertThat(response.body()).contains("TableWriteKeyRangeThroughputExceeded");
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos).toMillis())
                .isGreaterThan(Admission.WAIT_MAX_MILLIS / 2);
        assertThat(server.admissions()).containsExactly("memory orders");
    }

    @Test
    void shouldCompileOnlySmallRequestsOnTheEventLoop() {
        assertThat(server.call("PutItem", PUT).statusCode()).isEqualTo(200);
        assertThat(server.admittingThread()).contains("eventloop");

        assertThat(server.call("PutItem", PUT + " ".repeat(40_000)).statusCode())
                .isEqualTo(200);
        assertThat(server.admittingThread()).startsWith("request-parser");
    }
}
