package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.time.Duration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A table with an index, a sink and PITR in a pool without an operator, whose requests this class sends. */
final class DeclaredTable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final StandalonePool pool;
    private final DynamoDbClient client;
    private final String name;
    private final Receiver receiver;

    DeclaredTable(StandalonePool pool, DynamoDbClient client, String name, Receiver receiver) {
        this.pool = pool;
        this.client = client;
        this.name = name;
        this.receiver = receiver;
    }

    /** @param replicas the elements of {@code Replicas}, as JSON */
    void declare(String replicas) {
        send("PUT", "/v1/tables/" + name, """
                {"resource": "%1$s", "streamSinks": [{"name": "receiver", "url": "%2$s"}], "definition": {
                  "TableName": "%1$s", "BillingMode": "PAY_PER_REQUEST", "Replicas": [%3$s],
                  "AttributeDefinitions": [
                    {"AttributeName": "pk", "AttributeType": "S"}, {"AttributeName": "digit", "AttributeType": "S"}],
                  "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}],
                  "GlobalSecondaryIndexes": [{"IndexName": "by-digit", "Projection": {"ProjectionType": "ALL"},
                    "KeySchema": [{"AttributeName": "digit", "KeyType": "HASH"}]}],
                  "PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": true}}}
                """.formatted(name, receiver.url(), replicas));
    }

    /** Waits until the table and its replicas are active, and returns its ID. */
    String awaitActive() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(state().path("status").asText()).isEqualTo("ACTIVE");
            assertThat(state().findValuesAsText("ReplicaStatus")).allMatch("ACTIVE"::equals);
        });
        return client.describeTable(table -> table.tableName(name)).table().tableId();
    }

    /** Requests the deletion that can be undone, and returns the status code. */
    int requestKeeping() {
        String request = """
                {"kind": "TABLE", "target": "%1$s", "resource": "%1$s", "seconds": 3600,
                 "discardUnreplicatedWrites": false}
                """.formatted(name);
        return pool.admin(0, "POST", "/v1/kept", request).statusCode();
    }

    void deleteAndKeep() {
        await().atMost(PATIENCE).until(this::requestKeeping, status -> status == 200);
        await().atMost(PATIENCE).until(() -> !client.listTables().tableNames().contains(name));
    }

    void requestUndo(String id) {
        send("PUT", "/v1/kept/" + id, "{\"resource\": \"" + name + "\"}");
    }

    void undoDeletion(String id) {
        requestUndo(id);
        assertThat(awaitActive()).isEqualTo(id);
    }

    void put(int number) {
        client.putItem(put -> put.tableName(name).item(Receiver.newItem(number)));
    }

    /** Waits until the table, its index and its sink have that many items. */
    void awaitItems(int count) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(client.scan(scan -> scan.tableName(name)).count()).isEqualTo(count);
            assertThat(client.scan(scan -> scan.tableName(name).indexName(Manifests.BY_DIGIT))
                            .count())
                    .isEqualTo(count);
            assertThat(receiver.changes()).isEqualTo(count);
        });
        receiver.check();
    }

    private JsonNode state() throws IOException {
        return JSON.readTree(pool.admin(0, "GET", "/v1/tables/" + name, "").body());
    }

    private void send(String method, String path, String body) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            var response = pool.admin(0, method, path, body);
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        });
    }
}
