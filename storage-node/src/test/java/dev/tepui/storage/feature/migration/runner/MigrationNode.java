package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.node.NodeInProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A node in this JVM, with the requests that tests of migrations need. In requests, ' stands for a double quote. */
final class MigrationNode implements AutoCloseable {
    private static final String DEFINITION = """
            {'TableName': '%s', 'BillingMode': 'PAY_PER_REQUEST',
             'AttributeDefinitions': [{'AttributeName': '%s', 'AttributeType': 'S'}],
             'KeySchema': [{'AttributeName': '%2$s', 'KeyType': 'HASH'}],
             'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'},
             'StreamSpecification': %s}""";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String host;
    private final Map<String, String> environment;
    private NodeInProcess node;

    /** Starts a node that has the Secret {@code aws} and the buckets in {@code objects}, without waiting for it. */
    MigrationNode(String host, Path directory) throws IOException {
        this.host = host;
        Path credentials = Files.writeString(
                Files.createDirectories(directory.resolve("credentials")).resolve("credentials.json"),
                "{'secrets': {'aws': {'AWS_ACCESS_KEY_ID': 'id', 'AWS_SECRET_ACCESS_KEY': 'key'}}}".replace('\'', '"'));
        environment = Map.of(
                "TEPUI_ADDRESS",
                host,
                "TEPUI_OBJECT_STORE",
                Files.createDirectories(directory.resolve("objects")).toUri().toString(),
                "TEPUI_GROUPS",
                "2",
                "TEPUI_CREDENTIALS_FILE",
                credentials.toString(),
                "TEPUI_DATA_DIR",
                directory.resolve("data").toString());
        node = NodeInProcess.start(environment);
    }

    boolean hasNewestVersion() {
        node.awaitServing();
        return admin("GET", "/v1/status", "").getJsonObject("poolVersion").getInteger("current") == PoolVersion.NEWEST;
    }

    void restart(Runnable meanwhile) {
        node.close();
        meanwhile.run();
        node = NodeInProcess.start(environment).awaitServing();
    }

    String endpoint() {
        return "http://" + host + ":8000";
    }

    /** {@code viewType} is null for no stream, and {@code migration} is JSON. */
    void declare(String table, String key, String viewType, String migration) {
        String stream = viewType == null
                ? "{'StreamEnabled': false}"
                : "{'StreamEnabled': true, 'StreamViewType': '" + viewType + "'}";
        admin(
                "PUT",
                "/v1/tables/" + table,
                "{'resource': 'uid', 'definition': %s, 'migration': %s}"
                        .formatted(DEFINITION.formatted(table, key, stream), migration));
    }

    void deleteTable(String table) {
        assertThat(send(
                                HttpRequest.newBuilder(
                                        URI.create("http://" + host + ":8020/v1/tables/" + table + "?resource=uid")),
                                "DELETE",
                                "")
                        .statusCode())
                .isBetween(200, 204);
    }

    JsonObject state(String table) {
        return admin("GET", "/v1/tables/" + table, "");
    }

    String metrics() {
        return send(HttpRequest.newBuilder(URI.create("http://" + host + ":8020/metrics")), "GET", "")
                .body();
    }

    HttpResponse<String> tryCall(String operation, String body) {
        return send(
                HttpRequest.newBuilder(URI.create(endpoint()))
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0"),
                "POST",
                body);
    }

    HttpResponse<String> tryPut(String table, String id, String attributes) {
        return tryCall(
                "PutItem", "{'TableName': '%s', 'Item': {'id': {'S': '%s'}, %s}}".formatted(table, id, attributes));
    }

    void put(String table, String id, int value) {
        json(tryPut(table, id, "'v': {'N': '" + value + "'}"));
    }

    void delete(String table, String id) {
        json(tryCall("DeleteItem", "{'TableName': '%s', 'Key': {'id': {'S': '%s'}}}".formatted(table, id)));
    }

    /** Returns all items of a small table by ID. */
    Map<String, JsonObject> items(String table) {
        Map<String, JsonObject> items = new TreeMap<>();
        for (Object item : json(tryCall("Scan", "{'TableName': '" + table + "', 'ConsistentRead': true}"))
                .getJsonArray("Items")) {
            items.put(((JsonObject) item).getJsonObject("id").getString("S"), (JsonObject) item);
        }
        return items;
    }

    static JsonObject json(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    private JsonObject admin(String method, String path, String body) {
        return json(send(HttpRequest.newBuilder(URI.create("http://" + host + ":8020" + path)), method, body));
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String method, String body) {
        try {
            return client.send(
                    request.method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        node.close();
        client.close();
    }
}
