package dev.tepui.e2e.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A table with sinks whose items have the string attributes {@code pk} and {@code state}. */
final class SinkTable implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final StandalonePool pool;
    private final String name;
    private final List<DynamoDbClient> clients;

    /** The member that receives all requests. */
    private volatile int member;

    /** Creates the table without sinks. */
    SinkTable(StandalonePool pool, String name) {
        this.pool = pool;
        this.name = name;
        this.clients = pool.addresses().stream()
                .map(address -> URI.create("http://" + address.getHostString() + ":" + address.getPort()))
                .map(DynamoDbClients::withoutRetries)
                .toList();
        declareSinks();
    }

    /** Sends all further requests to another member than the given one. */
    void avoid(int unavailable) {
        member = (unavailable + 1) % clients.size();
    }

    /** Replaces the table's sinks, given in the admin API's JSON, and waits until they capture changes. */
    void declareSinks(String... sinks) {
        String body = """
                {"resource": "%1$s", "streamSinks": [%2$s], "definition": {
                  "TableName": "%1$s", "BillingMode": "PAY_PER_REQUEST",
                  "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
                  "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}]}}
                """.formatted(name, String.join(",", sinks));
        HttpResponse<String> response = await().atMost(PATIENCE)
                .until(() -> pool.admin(member, "PUT", "/v1/tables/" + name, body), any -> any.statusCode() != 503);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(state().path("streamSinks").findValuesAsText("status"))
                        .hasSize(sinks.length)
                        .allMatch("ACTIVE"::equals));
    }

    /** Returns the failures that the table's sinks report. */
    List<String> failures() throws IOException {
        return state().findValuesAsText("lastFailure");
    }

    private JsonNode state() throws IOException {
        return JSON.readTree(pool.admin(member, "GET", "/v1/tables/" + name, "").body());
    }

    void put(String key, String state) {
        Map<String, AttributeValue> item =
                Map.of("pk", AttributeValue.fromS(key), "state", AttributeValue.fromS(state));
        retry(client -> client.putItem(request -> request.tableName(name).item(item)));
    }

    void delete(String key) {
        retry(client ->
                client.deleteItem(request -> request.tableName(name).key(Map.of("pk", AttributeValue.fromS(key)))));
    }

    /** Returns the state of every item by its key. */
    Map<String, String> scan() {
        Map<String, String> items = new TreeMap<>();
        retry(client -> {
            items.clear();
            client.scanPaginator(request -> request.tableName(name).consistentRead(true))
                    .items()
                    .forEach(item ->
                            items.put(item.get("pk").s(), item.get("state").s()));
        });
        return items;
    }

    private void retry(Consumer<DynamoDbClient> call) {
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(SdkException.class)
                .untilAsserted(() -> call.accept(clients.get(member)));
    }

    @Override
    public void close() {
        clients.forEach(DynamoDbClient::close);
    }
}
