package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.GlobalSecondaryIndexDescription;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.VectorIndexDescription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;

/** Tests adding indexes to a table in use, and removing them again, by editing its manifest. */
class GlobalIndexFromManifestTest {
    private static final int ITEMS = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String VECTOR_INDEX = """
              vectorIndexes:
              - indexName: by-total
                vectorAttribute: {attributeName: vector}
                dimensions: 2
                distanceFunction: EUCLIDEAN
                projection: {projectionType: KEYS_ONLY}
            """;

    @ClusterTest
    void shouldAddIndexesToATableInUseAndRemoveThem(TestCluster cluster) {
        String name = cluster.uniqueName("indexed");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            IntStream.range(0, ITEMS).forEach(i -> put(client, name, i));
            client.putItem(
                    request -> request.tableName(name).item(Map.of("pk", AttributeValue.fromS("without-state"))));

            cluster.apply(Manifests.tableWithGlobalIndex(name) + VECTOR_INDEX);
            // Written during the backfill. The index must contain these items too, each once.
            IntStream.range(ITEMS, 2 * ITEMS).forEach(i -> put(client, name, i));
            Table table = cluster.awaitIndexesActive(name);

            GlobalSecondaryIndexDescription index =
                    table.getStatus().globalSecondaryIndexesDescriptions.get(0);
            assertThat(index.indexName()).isEqualTo("by-state");
            assertThat(index.indexStatus()).isEqualTo("ACTIVE");
            assertThat(index.indexARN()).endsWith("table/" + name + "/index/by-state");
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(keysOf(client, name, "open")).isEqualTo(keys(0)));
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(keysOf(client, name, "paid")).isEqualTo(keys(1)));

            VectorIndexDescription vectors =
                    table.getStatus().vectorIndexesDescriptions.get(0);
            assertThat(vectors.indexName()).isEqualTo("by-total");
            assertThat(vectors.indexStatus()).isEqualTo("ACTIVE");
            assertThat(vectors.dimensions()).isEqualTo(2);
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(nearest(client, name, 2 * ITEMS)).containsExactly(key(399), key(398), key(397)));

            // The first apply removes the lists together with their last elements, which leaves them unspecified.
            cluster.apply(Manifests.tableWithoutGlobalIndexes(name) + "  vectorIndexes: []\n");
            cluster.apply(Manifests.tableWithoutGlobalIndexes(name) + "  vectorIndexes: []\n");

            await().atMost(PATIENCE)
                    .until(() -> cluster.table(name).getStatus().globalSecondaryIndexesDescriptions == null
                            && cluster.table(name).getStatus().vectorIndexesDescriptions == null);
            assertThatThrownBy(() -> keysOf(client, name, "open"))
                    .isInstanceOf(DynamoDbException.class)
                    .hasMessageContaining("The table does not have the specified index: by-state");
        }
        cluster.delete(name);
        cluster.awaitGone(name);
    }

    private static void put(DynamoDbClient client, String table, int number) {
        client.putItem(request -> request.tableName(table)
                .item(Map.of(
                        "pk", AttributeValue.fromS(key(number)),
                        "state", AttributeValue.fromS(number % 2 == 0 ? "open" : "paid"),
                        "total", AttributeValue.fromN(String.valueOf(number)),
                        "vector", AttributeValue.fromL(vector(number)))));
    }

    private static List<AttributeValue> vector(int number) {
        return List.of(AttributeValue.fromN(String.valueOf(number)), AttributeValue.fromN("0"));
    }

    /** The keys of the three orders whose totals are nearest to {@code total}. */
    private static List<String> nearest(DynamoDbClient client, String table, int total) {
        return client
                .searchVectors(request -> request.tableName(table)
                        .indexName("by-total")
                        .searchVector(vector(total))
                        .topK(3))
                .searchResults()
                .stream()
                .map(result -> result.item().get("pk").s())
                .toList();
    }

    private static List<String> keysOf(DynamoDbClient client, String table, String state) {
        return client
                .queryPaginator(request -> request.tableName(table)
                        .indexName("by-state")
                        .keyConditionExpression("#s = :s")
                        .expressionAttributeNames(Map.of("#s", "state"))
                        .expressionAttributeValues(Map.of(":s", AttributeValue.fromS(state))))
                .items()
                .stream()
                .map(item -> item.get("pk").s())
                .toList();
    }

    /** The keys of the even or odd numbers, in the order of the index. */
    private static List<String> keys(int remainder) {
        return IntStream.range(0, 2 * ITEMS)
                .filter(i -> i % 2 == remainder)
                .mapToObj(GlobalIndexFromManifestTest::key)
                .toList();
    }

    private static String key(int number) {
        return "order-%04d".formatted(number);
    }
}
