package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.SSEDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Runs {@code tepui serve} with the options that adapt it to a user's tests. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServeOptionsTest {
    private static final String ONE_UNIT = """
            TableName: Orders
            AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
            KeySchema: [{AttributeName: id, KeyType: HASH}]
            ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 1}
            """;

    /** Exceeds the burst capacity of five minutes. */
    private static final Map<String, AttributeValue> LARGE =
            Map.of("id", AttributeValue.fromS("1"), "text", AttributeValue.fromS("x".repeat(400_000)));

    @TempDir
    Path directory;

    private String definition(String text) throws IOException {
        return Files.writeString(directory.resolve("orders.yaml"), text).toString();
    }

    @Test
    void shouldServeAnotherRegionAndOriginWithoutThrottlingOnLocalhost() throws Exception {
        try (RunningServer server = new RunningServer(
                        directory,
                        "--port=0",
                        "--region=eu-west-1",
                        "--no-throttling",
                        "--allow-origin=https://app.example.com",
                        "--apply",
                        definition(ONE_UNIT));
                DynamoDbClient db = server.client()) {
            for (int put = 0; put < 5; put++) {
                db.putItem(request -> request.tableName("Orders").item(LARGE));
            }

            assertThat(db.describeTable(request -> request.tableName("Orders"))
                            .table()
                            .tableArn())
                    .startsWith("arn:aws:dynamodb:eu-west-1:");
            boolean hasIpv6 = NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null;
            for (String host : hasIpv6 ? List.of("127.0.0.1", "[::1]") : List.of("127.0.0.1")) {
                URI root = URI.create("http://" + host + ":" + server.endpoint().getPort());
                assertThat(RunningServer.send(HttpRequest.newBuilder(root).HEAD())
                                .statusCode())
                        .as(host)
                        .isEqualTo(200);
                assertThat(listTablesFrom("https://app.example.com", root)).contains("Orders");
                assertThat(listTablesFrom("https://example.com", root)).contains("AccessDeniedException");
            }
        }
    }

    private static String listTablesFrom(String origin, URI server) throws IOException, InterruptedException {
        return RunningServer.send(HttpRequest.newBuilder(server)
                        .header("Origin", origin)
                        .header("X-Amz-Target", "DynamoDB_20120810.ListTables")
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .POST(HttpRequest.BodyPublishers.ofString("{}")))
                .body();
    }

    @Test
    void shouldAcceptEncryptionAndIamRolesAndKeepIndexesCurrent() throws Exception {
        String production =
                ONE_UNIT.replace("AttributeType: S}", "AttributeType: S}, {AttributeName: tag, AttributeType: S}")
                        + """
                SSESpecification: {Enabled: true, KMSMasterKeyId: alias/orders}
                GlobalSecondaryIndexes:
                  - IndexName: byTag
                    KeySchema: [{AttributeName: tag, KeyType: HASH}]
                    Projection: {ProjectionType: ALL}
                    ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 1}
                """;
        String policy = """
                {"Statement":[{"Effect":"Deny","Action":"dynamodb:*","Resource":"*",
                "Principal":{"AWS":"arn:aws:iam::111122223333:role/service-role/Orders"}}]}""";
        try (RunningServer server =
                        new RunningServer(directory, "--port=0", "--no-throttling", "--apply", definition(production));
                DynamoDbClient db = server.client()) {
            TableDescription table =
                    db.describeTable(request -> request.tableName("Orders")).table();
            assertThat(table.sseDescription().kmsMasterKeyArn()).endsWith(":alias/orders");
            for (boolean enabled : List.of(false, true)) {
                SSEDescription described = db.updateTable(
                                request -> request.tableName("Orders").sseSpecification(sse -> sse.enabled(enabled)))
                        .tableDescription()
                        .sseDescription();
                assertThat(described != null).isEqualTo(enabled);
            }

            for (long units : List.of(9L, 5L)) {
                GlobalSecondaryIndexUpdate change = GlobalSecondaryIndexUpdate.builder()
                        .update(index -> index.indexName("byTag")
                                .provisionedThroughput(
                                        wanted -> wanted.readCapacityUnits(1L).writeCapacityUnits(units)))
                        .build();
                db.updateTable(request -> request.tableName("Orders")
                        .provisionedThroughput(
                                wanted -> wanted.readCapacityUnits(units).writeCapacityUnits(1L))
                        .globalSecondaryIndexUpdates(change));
            }
            TableDescription lowered =
                    db.describeTable(request -> request.tableName("Orders")).table();
            assertThat(lowered.warmThroughput().readUnitsPerSecond()).isEqualTo(9);
            assertThat(lowered.globalSecondaryIndexes()
                            .getFirst()
                            .warmThroughput()
                            .writeUnitsPerSecond())
                    .isEqualTo(9);

            db.putResourcePolicy(
                    request -> request.resourceArn(table.tableArn()).policy(policy));
            assertThat(db.getResourcePolicy(request -> request.resourceArn(table.tableArn()))
                            .policy())
                    .contains("role/service-role/Orders");

            for (int number = 0; number < 200; number++) {
                AttributeValue value = AttributeValue.fromS("v" + number);
                db.putItem(request -> request.tableName("Orders").item(Map.of("id", value, "tag", value)));
                assertThat(db.query(request -> request.tableName("Orders")
                                        .indexName("byTag")
                                        .keyConditionExpression("tag = :tag")
                                        .expressionAttributeValues(Map.of(":tag", value)))
                                .count())
                        .isOne();
            }
        }
    }

    @Test
    void shouldExplainThrottlingAndAKeyThatHasChanged() throws Exception {
        String data = "--data=" + directory.resolve("data");
        try (RunningServer server = new RunningServer(directory, "--port=0", data, "--apply", definition(ONE_UNIT));
                DynamoDbClient db = server.client()) {
            db.putItem(request -> request.tableName("Orders").item(LARGE));
            HttpRequest.Builder deletion = HttpRequest.newBuilder(server.endpoint())
                    .header("X-Amz-Target", "DynamoDB_20120810.DeleteItem")
                    .header("Content-Type", "application/x-amz-json-1.0")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"TableName\":\"Orders\",\"Key\":{\"id\":{\"S\":\"1\"}}}"));

            // The SDK would retry with a backoff.
            assertThat(RunningServer.send(deletion).body()).contains("ProvisionedThroughputExceededException");
            await().atMost(Duration.ofSeconds(60)).until(() -> server.errors().contains("--no-throttling"));
        }

        String changed = definition(ONE_UNIT.replace("AttributeName: id", "AttributeName: other"));
        try (RunningServer server = new RunningServer(directory, "--port=0", data, "--apply", changed)) {
            assertThat(server.awaitExit()).isEqualTo(2);
            assertThat(server.errors().lines()).singleElement().asString().contains("To recreate it");
        }
    }

    @Test
    void shouldDeleteOnlyTheDirectoryOfAKilledServer() throws Exception {
        Path shared = Files.createDirectory(directory.resolve("tmp"));
        try (RunningServer first = new RunningServer(directory, shared, "--port=0")) {
            first.line();
            try (RunningServer killed = new RunningServer(directory, shared, "--port=0")) {
                killed.line();
                assertThat(shared.toFile().listFiles(File::isDirectory)).hasSize(2);
            }
            try (RunningServer next = new RunningServer(directory, shared, "--port=0")) {
                next.line();
                assertThat(shared.toFile().listFiles(File::isDirectory)).hasSize(2);
            }
        }
    }
}
