package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.testing.IntegrationTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Retries with the headers that AWS SDKs send after the response to an earlier attempt was lost. */
@Timeout(60)
@IntegrationTest
class RetriedRequestsTest {
    private static final String ADD = "{\"TableName\":\"counters\",\"Key\":{\"pk\":{\"S\":\"a\"}},"
            + "\"UpdateExpression\":\"ADD n :one\",\"ExpressionAttributeValues\":{\":one\":{\"N\":\"1\"}},"
            + "\"ReturnValues\":\"UPDATED_NEW\"}";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        assertThat(server.call("CreateTable", table("counters")).statusCode()).isEqualTo(200);
    }

    private static String table(String name) {
        return "{\"TableName\":\"" + name + "\",\"BillingMode\":\"PAY_PER_REQUEST\","
                + "\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}],"
                + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}]}";
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String send(String operation, String id, int attempt, String body) {
        HttpResponse<String> response = server.send(HttpRequest.newBuilder(server.uri())
                .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("amz-sdk-invocation-id", id)
                .header("amz-sdk-request", "attempt=" + attempt + "; max=4")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
        return response.body();
    }

    private static String counted(int n) {
        return "{\"Attributes\":{\"n\":{\"N\":\"" + n + "\"}}}";
    }

    @Test
    void shouldApplyARetriedAdditionOnce() {
        assertThat(send("UpdateItem", "one", 1, ADD)).isEqualTo(counted(1));
        assertThat(send("UpdateItem", "two", 1, ADD)).isEqualTo(counted(2));

        assertThat(send("UpdateItem", "one", 2, ADD)).isEqualTo(counted(1));
        assertThat(send("UpdateItem", "three", 1, ADD)).isEqualTo(counted(3));
    }

    @Test
    void shouldCountEveryAdditionOfAClientWhoseHeadersNeverChange() {
        assertThat(send("UpdateItem", "always", 1, ADD)).isEqualTo(counted(1));
        assertThat(send("UpdateItem", "always", 1, ADD)).isEqualTo(counted(2));
        assertThat(send("UpdateItem", "always", 1, ADD)).isEqualTo(counted(3));
    }

    @Test
    void shouldNotReplayAResponseForAnotherRequestWithTheSameId() {
        assertThat(send("UpdateItem", "one", 1, ADD)).isEqualTo(counted(1));

        assertThat(send("UpdateItem", "one", 2, ADD.replace(":\"1\"", ":\"5\"")))
                .isEqualTo(counted(6));
    }

    @Test
    void shouldReplayTheResponseToConditionalWrites() {
        String put = "{\"TableName\":\"counters\",\"Item\":{\"pk\":{\"S\":\"b\"}},"
                + "\"ConditionExpression\":\"attribute_not_exists(pk)\"}";
        assertThat(send("PutItem", "put", 1, put)).isEqualTo("{}");
        assertThat(send("PutItem", "put", 2, put)).isEqualTo("{}");
        assertThat(send("PutItem", "another", 1, put)).contains("ConditionalCheckFailedException");
        String insert = "{\"Statement\":\"INSERT INTO counters VALUE {'pk': 'c'}\"}";
        String first = send("ExecuteStatement", "insert", 1, insert);
        assertThat(first).doesNotContain("Exception");
        assertThat(send("ExecuteStatement", "insert", 2, insert)).isEqualTo(first);
        assertThat(send("ExecuteStatement", "another", 1, insert)).contains("DuplicateItemException");
    }

    /** Later writes by other clients are preserved. */
    @Test
    void shouldNotReapplyTheWritesOfABatch() {
        String batch = "{\"RequestItems\":{\"counters\":[{\"PutRequest\":{\"Item\":{\"pk\":{\"S\":\"a\"}}}},"
                + "{\"DeleteRequest\":{\"Key\":{\"pk\":{\"S\":\"b\"}}}}]}}";
        String first = send("BatchWriteItem", "batch", 1, batch);
        assertThat(send("UpdateItem", "one", 1, ADD)).isEqualTo(counted(1));
        send("PutItem", "put", 1, "{\"TableName\":\"counters\",\"Item\":{\"pk\":{\"S\":\"b\"}}}");

        assertThat(send("BatchWriteItem", "batch", 2, batch)).isEqualTo(first);

        assertThat(send("Scan", "scan", 1, "{\"TableName\":\"counters\",\"Select\":\"COUNT\"}"))
                .contains("\"Count\":2");
        assertThat(send("UpdateItem", "two", 1, ADD)).isEqualTo(counted(2));
    }

    @Test
    void shouldReplayTheResponseToTableChanges() {
        String update = "{\"TableName\":\"new\",\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":"
                + "\"KEYS_ONLY\"}}";
        String expiry =
                "{\"TableName\":\"new\",\"TimeToLiveSpecification\":{\"AttributeName\":\"t\",\"Enabled\":true}}";
        String name = "{\"TableName\":\"new\"}";
        for (List<String> step : List.of(
                List.of("CreateTable", table("new")),
                List.of("UpdateTable", update),
                List.of("UpdateTimeToLive", expiry),
                List.of("DeleteTable", name))) {
            String operation = step.get(0);
            String first = send(operation, operation, 1, step.get(1));
            assertThat(first).as(operation).doesNotContain("Exception");
            assertThat(send(operation, operation, 2, step.get(1))).as(operation).isEqualTo(first);
            assertThat(send(operation, "another client", 1, step.get(1)))
                    .as(operation)
                    .contains("Exception");
        }
    }
}
