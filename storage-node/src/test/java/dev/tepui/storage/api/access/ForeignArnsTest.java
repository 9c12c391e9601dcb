package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import java.net.http.HttpRequest;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code TenantIsolationTest} sends such ARNs to every operation. */
class ForeignArnsTest {
    private static final String SIGNING_REGION = "eu-west-1";

    @AutoClose
    private final TestServer server = new TestServer();

    @BeforeEach
    void createTable() {
        server.call("CreateTable", """
                {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
                 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
                 "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""");
    }

    @Test
    void shouldNotWriteToTheLocalTableWithAnArnOfAnotherAccountOrRegion() {
        assertThat(put("arn:aws:dynamodb:us-east-1:123456789012:table/orders"))
                .contains("AccessDeniedException")
                .contains("belongs to the account 123456789012, but the caller's account is 000000000000");
        assertThat(put("arn:aws:dynamodb:ap-south-1:000000000000:table/orders"))
                .contains("ValidationException")
                .contains("belongs to the region ap-south-1, but this endpoint serves us-east-1");

        assertThat(server.call("Scan", "{\"TableName\": \"orders\"}").body()).contains("\"Count\":0");
    }

    @Test
    void shouldAcceptTheRegionsOfThePoolAndOfTheSignature() {
        assertThat(put("arn:aws:dynamodb:us-east-1:000000000000:table/orders")).isEqualTo("{}");
        assertThat(put("arn:aws:dynamodb:" + SIGNING_REGION + ":000000000000:table/orders"))
                .isEqualTo("{}");
    }

    /** The item contains a foreign ARN too, which is only data. */
    private String put(String table) {
        String target = "DynamoDB_20120810.PutItem";
        String body = """
                {"TableName": "%s", "Item": {"id": {"S": "arn:aws:dynamodb:sa-east-1:999999999999:table/orders"}}}
                """.formatted(table);
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri())
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        new TestSigner("any", "any", null)
                .headers(Instant.now(), server.uri().getAuthority(), Authentication.DYNAMODB, target, body)
                .forEach(request::header);
        return server.send(request.build()).body();
    }
}
