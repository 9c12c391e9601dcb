package dev.tepui.e2e.lambda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A table with a function sink, and the journal in which the function records what it has processed. */
final class TriggeredTable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Enough items for every group to have some. */
    private static final int ITEMS = 12;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final StandalonePool pool;
    private final DynamoDbClient client;
    private final String name;
    private final Path directory;
    private final Map<String, List<Integer>> written = new TreeMap<>();

    /** The table's Secret has the table's name, and its function runs in a subdirectory of {@code parent}. */
    TriggeredTable(StandalonePool pool, DynamoDbClient client, String name, Path parent) throws IOException {
        this.pool = pool;
        this.client = client;
        this.name = name;
        directory = Files.createDirectory(parent.resolve(name));
        Files.createFile(directory.resolve("journal"));
    }

    static String tokenOf(String table) {
        return table + "0123456789abcdef".repeat(2);
    }

    String token() {
        return tokenOf(name);
    }

    Path directory() {
        return directory;
    }

    /** Declares the table as the operator does. {@code settings} are further members of the sink. */
    TriggeredTable declare(String settings) {
        HttpResponse<String> response = pool.admin(0, "PUT", "/v1/tables/" + name, """
                {"resource": "%1$s",
                 "definition": {"TableName": "%1$s", "BillingMode": "PAY_PER_REQUEST",
                                "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
                                "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}]},
                 "streamSinks": [{"name": "trigger", "function": {"name": "billing"}, "credentialsSecretName": "%1$s",
                                  "functionResponseTypes": ["ReportBatchItemFailures"], %2$s}]}
                """.formatted(name, settings));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        await().atMost(PATIENCE).until(() -> sink().path("status").asText().equals("ACTIVE"));
        return this;
    }

    /** Returns the state of the sink, as the operator reads it. */
    JsonNode sink() throws IOException {
        return JSON.readTree(pool.admin(0, "GET", "/v1/tables/" + name, "").body())
                .path("streamSinks")
                .path(0);
    }

    /** Writes the next version of every item. */
    void writeAll() {
        for (int item = 0; item < ITEMS; item++) {
            write("item-" + item, Map.of());
        }
    }

    /** Writes a version of an item on which the handler fails once, and then the next version of every item. */
    void writeFault(String fault) {
        write("item-0", Map.of("fault", fromS(fault)));
        writeAll();
    }

    private void write(String key, Map<String, AttributeValue> attributes) {
        List<Integer> versions = written.computeIfAbsent(key, unused -> new ArrayList<>());
        versions.add(versions.size() + 1);
        Map<String, AttributeValue> item = new HashMap<>(attributes);
        item.put("pk", fromS(key));
        item.put("version", fromN(versions.getLast().toString()));
        client.putItem(put -> put.tableName(name).item(item));
    }

    void awaitFault(String fault) {
        await().atMost(PATIENCE).until(() -> Files.exists(directory.resolve(fault)));
    }

    /** Returns the versions of each item in the order in which they were processed, with duplicates. */
    Map<String, List<Integer>> processed() throws IOException {
        Map<String, List<Integer>> processed = new TreeMap<>();
        String journal = Files.readString(directory.resolve("journal"));
        journal.substring(0, journal.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" "))
                .forEach(line -> processed
                        .computeIfAbsent(line[0], unused -> new ArrayList<>())
                        .add(Integer.valueOf(line[1])));
        return processed;
    }

    /** Waits until every version of every item was processed, first in order, and the newest one last. */
    void awaitProcessedInOrder() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            Map<String, List<Integer>> processed = processed();
            assertThat(processed.keySet()).isEqualTo(written.keySet());
            written.forEach((key, versions) -> {
                assertThat(processed.get(key).stream().distinct()).as(key).isEqualTo(versions);
                assertThat(processed.get(key)).as(key).endsWith(versions.getLast());
            });
        });
    }
}
