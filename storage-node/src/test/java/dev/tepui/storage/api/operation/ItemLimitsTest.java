package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.testing.IntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The exact size limits of items, and which errors take precedence. The key {@code id} of item 1 takes 4 bytes. */
@Timeout(60)
@IntegrationTest
class ItemLimitsTest {
    private static final int MAX = 409_600;
    private static final String TOO_LARGE = "\"message\":\"Item size has exceeded the maximum allowed size\"";
    private static final String UPDATE_TOO_LARGE =
            "\"message\":\"Item size to update has exceeded the maximum allowed size\"";

    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        server.call(
                "CreateTable",
                "{\"TableName\":\"items\",\"BillingMode\":\"PAY_PER_REQUEST\","
                        + "\"AttributeDefinitions\":[{\"AttributeName\":\"id\",\"AttributeType\":\"N\"}],"
                        + "\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}]}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldAcceptItemsOf400KilobytesFromEveryKindOfWrite() {
        String put = "{\"TableName\":\"items\",\"Item\":%s}";
        String batch = "{\"RequestItems\":{\"items\":[{\"PutRequest\":{\"Item\":%s}}]}}";
        String transaction = "{\"TransactItems\":[{\"Put\":" + put + "}]}";

        assertThat(call("PutItem", put.formatted(item(MAX)))).isEqualTo("{}");
        assertThat(call("BatchWriteItem", batch.formatted(item(MAX)))).isEqualTo("{\"UnprocessedItems\":{}}");
        assertThat(call("TransactWriteItems", transaction.formatted(item(MAX)))).isEqualTo("{}");
        assertThat(call("PutItem", put.formatted(item(MAX + 1)))).contains(TOO_LARGE);
        assertThat(call("BatchWriteItem", batch.formatted(item(MAX + 1)))).contains(TOO_LARGE);
        assertThat(call("TransactWriteItems", transaction.formatted(item(MAX + 1))))
                .contains(TOO_LARGE);
    }

    @Test
    void shouldCheckTheConditionBeforeTheItemSize() {
        String put = "{\"TableName\":\"items\",\"Item\":" + item(MAX + 1) + ",\"ConditionExpression\":\"%s(id)\"}";

        assertThat(call("PutItem", put.formatted("attribute_exists"))).contains("ConditionalCheckFailedException");
        assertThat(call("PutItem", put.formatted("attribute_not_exists"))).contains(TOO_LARGE);
        assertThat(call("GetItem", "{\"TableName\":\"items\",\"Key\":{\"id\":{\"N\":\"1\"}}}"))
                .isEqualTo("{}");
    }

    /** The number 12000 takes two bytes, because trailing zeros do not count. */
    @Test
    void shouldMeasureAnUpdatedItemAsDynamoDbDoes() {
        call("PutItem", "{\"TableName\":\"items\",\"Item\":" + item(MAX - 3) + "}");

        assertThat(update("SET n = :v", "{\"N\":\"12000\"}", "")).isEqualTo("{}");
        assertThat(update("SET n = :v", "{\"N\":\"-12000\"}", "")).contains(UPDATE_TOO_LARGE);
    }

    @Test
    void shouldCountTheValuesOfASetActionAtEveryUse() {
        call(
                "PutItem",
                "{\"TableName\":\"items\",\"Item\":{\"id\":{\"N\":\"1\"},\"c\":{\"S\":\"\"},\"d\":{\"S\":\"\"}}}");
        String unused = "SET c = if_not_exists(c, :v)";
        String twice = unused + ", d = if_not_exists(d, :v)";
        String condition = ",\"ConditionExpression\":\"attribute_not_exists(id)\"";

        assertThat(update(unused, text(MAX - 1), "")).isEqualTo("{}");
        assertThat(update(unused, text(MAX), "")).contains(UPDATE_TOO_LARGE);
        assertThat(update(twice, text(MAX / 2 - 1), "")).isEqualTo("{}");
        assertThat(update(twice, text(MAX / 2), "")).contains(UPDATE_TOO_LARGE);
        assertThat(update(unused, text(MAX), condition)).contains(UPDATE_TOO_LARGE);
        assertThat(update("SET c = d", text(MAX), ",\"ConditionExpression\":\"c <> :v\""))
                .isEqualTo("{}");
    }

    @Test
    void shouldLimitAttributeNamesInTheLegacyParameters() {
        String request = "{\"TableName\":\"items\",\"Key\":{\"id\":{\"N\":\"1\"}},%s}";
        String update = request.formatted("\"AttributeUpdates\":{\"%s\":{\"Value\":{\"S\":\"x\"}}}");
        String expected = request.formatted("\"Expected\":{\"%s\":{\"Exists\":false}}");
        String projection = request.formatted("\"AttributesToGet\":[\"%s\"]");
        String tooLong = "ä".repeat(32_768);
        String message = "Attribute name is too large, must be less than 65536 bytes";

        assertThat(call("UpdateItem", update.formatted("a".repeat(65_535)))).isEqualTo("{}");
        assertThat(call("UpdateItem", update.formatted("a".repeat(65_536)))).contains(message);
        assertThat(call("UpdateItem", update.formatted(tooLong))).contains(message);
        assertThat(call("DeleteItem", expected.formatted(tooLong))).contains(message);
        assertThat(call("GetItem", projection.formatted(tooLong))).contains(message);
    }

    private String update(String expression, String value, String more) {
        return call(
                "UpdateItem",
                "{\"TableName\":\"items\",\"Key\":{\"id\":{\"N\":\"1\"}},\"UpdateExpression\":\"" + expression
                        + "\",\"ExpressionAttributeValues\":{\":v\":" + value + "}" + more + "}");
    }

    /** Item 1 with the given size in bytes. */
    private static String item(int bytes) {
        return "{\"id\":{\"N\":\"1\"},\"v\":" + text(bytes - 5) + "}";
    }

    private static String text(int bytes) {
        return "{\"S\":\"" + "x".repeat(bytes) + "\"}";
    }

    private String call(String operation, String body) {
        return server.call(operation, body).body();
    }
}
