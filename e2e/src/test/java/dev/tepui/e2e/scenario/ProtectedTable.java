package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The table {@code orders} on real Kubernetes, with deletion protection, an index, a sink and its receiver. */
final class ProtectedTable implements AutoCloseable {
    static final String PITR = "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n";

    private static final String NAME = "orders";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Set<String> delivered = ConcurrentHashMap.newKeySet();
    private final HttpServer receiver;

    ProtectedTable() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(RealCluster.HOST, 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                JSON.readTree(exchange.getRequestBody())
                        .forEach(event ->
                                delivered.add(event.path("partitionkey").asText()));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        receiver.start();
    }

    /** The index is on the attribute that a {@link Ledger} writes. */
    String manifest() {
        return Manifests.tableWithIndexAlone(NAME).replace("digit", "value")
                + """
                  deletionProtectionEnabled: true
                  streamSinks: [{name: receiver, url: "http://%s:%d/"}]
                """.formatted(RealCluster.HOST, receiver.getAddress().getPort());
    }

    /** Waits until the table has a recovery window, and returns its start. */
    static Instant awaitEarliestRecoveryPoint(DynamoDbClient client) {
        return await("the table has a recovery point")
                .atMost(RealPool.PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> client.describeContinuousBackups(request -> request.tableName(NAME))
                                .continuousBackupsDescription()
                                .pointInTimeRecoveryDescription(),
                        window -> window.latestRestorableDateTime().isAfter(window.earliestRestorableDateTime()))
                .earliestRestorableDateTime();
    }

    /** Writes an item, and waits until the index and the sink have all items of the table. */
    void assertIndexAndSinkAreComplete(DynamoDbClient client) {
        AttributeValue word = AttributeValue.fromS("last");
        client.putItem(request -> request.tableName(NAME).item(Map.of("pk", word, "value", word)));
        await().atMost(RealPool.PATIENCE).untilAsserted(() -> {
            Set<String> keys = keys(client, null);
            assertThat(keys(client, "by-value")).contains(word.s()).isEqualTo(keys);
            assertThat(delivered).isEqualTo(keys);
        });
    }

    private static Set<String> keys(DynamoDbClient client, String indexOrNull) {
        return client.scanPaginator(request -> request.tableName(NAME).indexName(indexOrNull)).items().stream()
                .map(item -> item.get("pk").s())
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        receiver.stop(0);
    }
}
