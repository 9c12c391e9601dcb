package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Repairs a bad deployment with the plugin and clones the table, on real Kubernetes and beside a writer. */
class RealUndoTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ITEMS = Boolean.getBoolean(Slow.PROPERTY) ? 1_000_000 : 4_000;
    private static final int DAMAGED = 2_000;

    /** Every this many of the damaged items get a good write afterwards. */
    private static final int WRITTEN_LATER = 40;

    private static final String ENCRYPTED = "encryption: {secretRef: {name: keys}}, zones: [%s]";

    @TempDir
    private Path scratch;

    @KubernetesTest
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldUndoABadDeploymentAndCloneTheTable(RealCluster cluster) throws Exception {
        RealDeployment deployment = new RealDeployment(cluster, "undo");
        RealPool pool = new RealPool(cluster, deployment.namespace());
        cluster.run("kubectl create namespace " + pool.namespace());
        cluster.apply(
                pool.namespace(),
                String.join(
                        "---\n",
                        deployment.newObjectStore(),
                        Manifests.credentials("default"),
                        Manifests.ENCRYPTION_KEYS,
                        RealPool.manifest(ENCRYPTED.formatted(RealPool.THREE_ZONES)
                                + ", objectStore: {volumeClaim: {claimName: objects}}"),
                        Manifests.table("orders")));
        pool.kubectl("wait --for=condition=Ready --timeout=180s table.tepui.dev/orders");
        cluster.awaitAllMembersReady(pool.namespace());
        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(pool.namespace()))) {
            write(client, IntStream.range(0, ITEMS), "good");
            cluster.apply(pool.namespace(), Manifests.table("orders") + ProtectedTable.PITR);
            pool.kubectl("wait --for=condition=PointInTimeRecoveryAvailable --timeout=200s table.tepui.dev/orders");
            try (Ledger ledger = Ledger.paced(List.of(client), "orders")) {
                repair(pool, client, ledger);
                ledger.stop();
                ledger.assertNothingLost();
                assertItems(client, "orders");
                cloneTable(pool, ledger, nextSecond());
            }
        }
        deployment.delete();
    }

    private static IntStream damaged() {
        return IntStream.range(0, DAMAGED).map(item -> item * (ITEMS / DAMAGED));
    }

    private static IntStream writtenLater() {
        return damaged().filter(item -> item / (ITEMS / DAMAGED) % WRITTEN_LATER == 0);
    }

    /** The filter spares what the ledger has written during the period. */
    private void repair(RealPool pool, DynamoDbClient client, Ledger ledger) throws IOException {
        ledger.awaitMore(100);
        Instant from = nextSecond();
        write(client, damaged(), "bad");
        String period = "--from " + from + " --to " + nextSecond();
        write(client, writtenLater(), "later");
        KubectlPlugin plugin = pool.plugin(scratch);
        long began = System.nanoTime();

        JsonNode chart = json(plugin.run("changes orders --since 2h -o json"));
        plugin.run("changes orders --key '{\"pk\": \"item-0\"}'")
                .ok()
                .shows("\"good\" -> \"bad\"", "\"bad\" -> \"later\"");
        String started = plugin.type(
                        "orders",
                        "undo orders " + period + " --no-wait --filter 'word = :bad' --values '{\":bad\": \"bad\"}'")
                .ok()
                .shows("Samples", "\"bad\" -> \"good\"")
                .text();
        // The first zone leads the data groups.
        pool.cluster().process(pool.namespace(), "default-a-0").destroyForcibly();
        JsonNode result = json(plugin.shell(
                started.substring(started.lastIndexOf("kubectl tepui")).strip() + " -o json"));

        System.out.println("The repair took " + Duration.ofNanos(System.nanoTime() - began));
        assertThat(chart.findValues("Updates").stream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(DAMAGED + DAMAGED / WRITTEN_LATER);
        assertThat(result.get("Reverted").asInt()).isEqualTo(DAMAGED - DAMAGED / WRITTEN_LATER);
        assertThat(result.get("SkippedKeys").findValuesAsText("S"))
                .containsExactlyInAnyOrderElementsOf(
                        writtenLater().mapToObj(item -> "item-" + item).toList());
        ledger.awaitMore(100);
    }

    private void cloneTable(RealPool source, Ledger ledger, Instant time) throws IOException {
        RealCluster cluster = source.cluster();
        RealPool staging = new RealPool(cluster, source.namespace() + "-staging");
        cluster.run("kubectl create namespace " + staging.namespace());
        String otherKey = Manifests.ENCRYPTION_KEYS.replace("MDEy", "OTg3");
        cluster.apply(
                staging.namespace(),
                String.join(
                        "---\n",
                        Manifests.credentials("default"),
                        otherKey,
                        RealPool.manifest(ENCRYPTED.formatted("{name: b}"))));
        KubectlPlugin plugin = source.plugin(scratch);
        plugin.shell("kubectl tepui clone orders -n %s --to-namespace %s --time %s | kubectl apply -f -"
                        .formatted(source.namespace(), staging.namespace(), time))
                .ok()
                .shows("allowClonesTo");
        staging.kubectl("wait --timeout=180s table.tepui.dev/orders"
                + " --for=jsonpath='{.status.conditions[0].reason}'=CloneNotAllowed");

        source.kubectl(
                "patch table.tepui.dev/orders --type=merge -p 'spec: {allowClonesTo: [" + staging.namespace() + "]}'");

        staging.kubectl("wait --for=condition=Ready --timeout=200s table.tepui.dev/orders");
        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(staging.namespace()))) {
            ledger.assertNothingLost(client);
            assertItems(client, "orders");
        }
        cluster.awaitAllMembersReady(source.namespace());
        await().atMost(RealPool.PATIENCE)
                .untilAsserted(() -> assertThat(
                                JSON.readTree(plugin.run("status -o json").text())
                                        .at("/tables/0/archiveBytes")
                                        .asLong())
                        .isPositive());
        cluster.deleteNamespace(staging.namespace());
    }

    /** The result follows the lines that show the progress. */
    private static JsonNode json(ExternalCommand.Output output) throws IOException {
        return JSON.readTree(output.ok().text().substring(output.text().indexOf("{\n")));
    }

    private static Instant nextSecond() {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        await().until(() -> Instant.now().isAfter(next.plusMillis(900)));
        return next;
    }

    private static void write(DynamoDbClient client, IntStream items, String word) {
        items.mapToObj(item -> Map.of("pk", AttributeValue.fromS("item-" + item), "word", AttributeValue.fromS(word)))
                .map(item ->
                        WriteRequest.builder().putRequest(put -> put.item(item)).build())
                .gather(Gatherers.windowFixed(25))
                .gather(Gatherers.mapConcurrent(16, batch -> {
                    Map<String, List<WriteRequest>> left = Map.of("orders", batch);
                    while (!left.isEmpty()) {
                        left = client.batchWriteItem(BatchWriteItemRequest.builder()
                                        .requestItems(left)
                                        .build())
                                .unprocessedItems();
                    }
                    return batch.size();
                }))
                .forEach(written -> assertThat(written).isPositive());
    }

    private static void assertItems(DynamoDbClient client, String table) {
        Map<String, Long> words = client
                .scanPaginator(request ->
                        request.tableName(table).consistentRead(true).filterExpression("attribute_exists(word)"))
                .items()
                .stream()
                .collect(Collectors.groupingBy(item -> item.get("word").s(), Collectors.counting()));
        long later = writtenLater().count();
        assertThat(words).isEqualTo(Map.of("good", ITEMS - later, "later", later));
    }
}
