package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no plaintext remains in the files of a complete node. */
@Timeout(120)
@IntegrationTest
class EncryptedNodeTest {
    private static final String ADDRESS = new LoopbackNetwork().address(1);
    private static final String MARKER = "nobody-may-read-this";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path root;

    private final HttpClient http = HttpClient.newHttpClient();
    private String backup;

    private NodeInProcess start(PoolSecret secretOrNull) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "TEPUI_ADDRESS",
                ADDRESS,
                "TEPUI_DATA_DIR",
                data().toString(),
                "TEPUI_OBJECT_STORE",
                objects().toUri().toString(),
                "TEPUI_ARCHIVE_SECONDS",
                "1"));
        if (secretOrNull != null) {
            environment.put("TEPUI_ENCRYPTION_DIR", secretOrNull.directory().toString());
        }
        return NodeInProcess.start(environment).awaitServing();
    }

    private Path objects() {
        return root.resolve("objects");
    }

    private Path data() {
        return root.resolve("data");
    }

    @Test
    void shouldEncryptAPreviouslyUnencryptedPool() throws Exception {
        Files.createDirectories(objects());
        try (NodeInProcess _ = start(null)) {
            createTable();
            put("first");
            assertThat(status().containsKey("encryption")).isFalse();
        }
        assertThat(PoolSecret.filesWith(MARKER, data())).isNotEmpty();
        assertThat(data().resolve("keys")).doesNotExist();

        PoolSecret secret = new PoolSecret(root.resolve("secret")).with(1);
        try (NodeInProcess _ = start(secret)) {
            // Succeeds once the pool has detected that all members support backups.
            await().atMost(PATIENCE).untilAsserted(() -> call("UpdateContinuousBackups", """
                    {"TableName": "orders",
                     "PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": true}}"""));
            put("second");
            await().atMost(PATIENCE)
                    .until(() -> status().getJsonObject("encryption").getInteger("percent") == 100);
            assertHolds("first", "second");
            await().atMost(PATIENCE)
                    .until(() -> PoolSecret.filesWith("", objects()).toString().contains("/items/"));
            backup = new JsonObject(call("CreateBackup", "{\"TableName\": \"orders\", \"BackupName\": \"one\"}"))
                    .getJsonObject("BackupDetails")
                    .getString("BackupArn");
            await().atMost(PATIENCE)
                    .until(() -> call("DescribeBackup", "{\"BackupArn\": \"" + backup + "\"}")
                            .contains("\"BackupStatus\":\"AVAILABLE\""));
        }
        assertThat(PoolSecret.filesWith(MARKER, objects())).isEmpty();
        assertThat(PoolSecret.filesWith(MARKER, data())).isEmpty();

        assertThatThrownBy(() -> start(null))
                .satisfies(
                        rejected -> assertThat(NodeInProcess.exitCode(rejected)).isEqualTo(ExitCode.CONFIGURATION))
                .hasMessageContaining("it needs key-1 (");
        secret.with(2);
        try (NodeInProcess _ = start(secret)) {
            await().atMost(PATIENCE)
                    .until(() -> new JsonArray(List.of("key-1"))
                            .equals(status().getJsonObject("encryption").getJsonArray("removable")));
        }
        secret.without(1);
        try (NodeInProcess _ = start(secret)) {
            assertHolds("first", "second");
            call("RestoreTableFromBackup", "{\"TargetTableName\": \"restored\", \"BackupArn\": \"" + backup + "\"}");
            awaitActive("restored");
            assertThat(call("Scan", "{\"TableName\": \"restored\"}")).contains("\"Count\":2", MARKER);
        }
    }

    private void createTable() throws Exception {
        call("CreateTable", """
                {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
                 "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}],
                 "KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}],
                 "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"}}""");
        awaitActive("orders");
    }

    private void awaitActive(String table) {
        String described = "{\"TableName\": \"" + table + "\"}";
        await().atMost(PATIENCE).until(() -> call("DescribeTable", described).contains("\"TableStatus\":\"ACTIVE\""));
    }

    private void put(String key) throws Exception {
        String item = "{\"k\": {\"S\": \"" + key + "\"}, \"v\": {\"S\": \"" + MARKER + "\"}}";
        // The second response, which is stored for client retries, also contains the item.
        for (int i = 0; i < 2; i++) {
            call("PutItem", "{\"TableName\": \"orders\", \"ReturnValues\": \"ALL_OLD\", \"Item\": " + item + "}");
        }
        call(
                "TransactWriteItems",
                "{\"TransactItems\": [{\"Put\": {\"TableName\": \"orders\", \"Item\": " + item + "}}]}");
    }

    private void assertHolds(String... keys) throws Exception {
        for (String key : keys) {
            assertThat(call("GetItem", "{\"TableName\": \"orders\", \"Key\": {\"k\": {\"S\": \"" + key + "\"}}}"))
                    .contains(MARKER);
        }
    }

    private String call(String operation, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + ADDRESS + ":8000/"))
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private JsonObject status() throws IOException, InterruptedException {
        return new JsonObject(http.send(
                        HttpRequest.newBuilder(URI.create("http://" + ADDRESS + ":8020/v1/status"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body());
    }
}
