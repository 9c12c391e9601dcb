package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.pool.admission.Admission;
import dev.tepui.storage.pool.admission.Demand;
import dev.tepui.storage.pool.admission.Gate;
import dev.tepui.storage.pool.admission.Ticket;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends requests to a server whose gates are occupied by other requests for the same table. */
class OverloadTest {
    private static final String KEY = "{\"pk\":{\"S\":\"a\"}}";
    private static final String TABLE = "\"TableName\":\"orders\"";
    private static final String PUT = "{" + TABLE + ",\"Item\":" + KEY + "}";
    private static final String GET = "{" + TABLE + ",\"Key\":" + KEY + "}";
    private static final String INSERT = "{\"Statement\":\"INSERT INTO orders VALUE {'pk':'a'}\"}";
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        String created = server.call(
                        "CreateTable",
                        "{" + TABLE + ",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}],"
                                + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                                + "\"BillingMode\":\"PAY_PER_REQUEST\"}")
                .body();
        assertThat(created).contains("TableDescription");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Enters requests that never end, each of which fills the window. Returns the ticket of the first. */
    private Ticket occupy(Gate gate, int requests) {
        int table = server.pool().current().get("orders").number();
        List<CompletableFuture<Ticket>> tickets = IntStream.range(0, requests)
                .mapToObj(key ->
                        server.admission().enter(gate, Demand.ofWrite(new ItemKey(table, key, null), 10_000, 0)))
                .toList();
        return tickets.getFirst().join();
    }

    private void awaitWaiting(Gate gate, int requests) {
        await().until(() -> server.admission().states().get(gate.ordinal()).waiting() == requests);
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
                Arguments.of(Gate.READS, "Scan", "{" + TABLE + "}"),
                Arguments.of(Gate.READS, "ExecuteStatement", "{\"Statement\":\"SELECT * FROM orders\"}"));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void shouldThrottleWithoutEffectAfterTheMaximumWait(Gate gate, String operation, String body) {
        occupy(gate, 10);
        CompletableFuture<HttpResponse<String>> response = call(operation, body);
        awaitWaiting(gate, 10);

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
    void shouldThrottleEachStatementOfABatchAndCountTheRequestOnce() {
        occupy(Gate.WRITES, 10);
        CompletableFuture<HttpResponse<String>> response =
                call("BatchExecuteStatement", "{\"Statements\":[" + INSERT + "," + INSERT.replace("'a'", "'b'") + "]}");
        awaitWaiting(Gate.WRITES, 10);

        server.admissionTime().pass(2 * Admission.WAIT_MAX_MILLIS);

        assertThat(response.join().body().split("\"Code\":\"ThrottlingError\"")).hasSize(3);
        assertThat(server.admissions()).containsExactly("timeout orders");
    }

    @Test
    void shouldServeAWaitingRequestWhenThereIsRoom() {
        Ticket first = occupy(Gate.WRITES, 1);
        CompletableFuture<HttpResponse<String>> response = call("PutItem", PUT);
        awaitWaiting(Gate.WRITES, 1);
        assertThat(server.call("DescribeTable", "{" + TABLE + "}").statusCode()).isEqualTo(200);

        first.release();

        assertThat(response.join().statusCode()).isEqualTo(200);
        assertThat(server.call("GetItem", GET).body()).contains(KEY);
    }

    @Test
    void shouldDropTheWriteOfAClientThatHasDisconnected() throws IOException {
        Ticket first = occupy(Gate.WRITES, 1);
        try (Socket socket = new Socket(server.uri().getHost(), server.port())) {
            String request = "POST / HTTP/1.1\r\nHost: db\r\nContent-Type: application/x-amz-json-1.0\r\n"
                    + "X-Amz-Target: DynamoDB_20120810.PutItem\r\nContent-Length: " + PUT.length() + "\r\n\r\n" + PUT;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            awaitWaiting(Gate.WRITES, 1);
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read())
                    .as("the server has noticed")
                    .isEqualTo(-1);
        }

        first.release();

        await().untilAsserted(() -> assertThat(server.admissions()).containsExactly("disconnected orders"));
        assertThat(server.call("GetItem", GET).body()).isEqualTo("{}");
    }

    @Test
    void shouldDelayTheRejectionWhenTheQueueIsFull() {
        occupy(Gate.WRITES, 3_000);
        long startNanos = System.nanoTime();

        HttpResponse<String> response = server.call("PutItem", PUT);

        assertThat(response.body()).contains("TableWriteKeyRangeThroughputExceeded");
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos).toMillis())
                .isGreaterThan(Admission.WAIT_MAX_MILLIS / 2);
        assertThat(server.admissions()).containsExactly("memory orders");
    }
}
