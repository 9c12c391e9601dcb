package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.group.vector.ClusteredVectors;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node automatically builds an HNSW index for many vectors, and that clients get the same results as
 * without it. The index survives a restart, and its file is deleted with the table.
 */
@SystemTest
@Timeout(300)
@IntegrationTest
class HnswIndexProcessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    /** Without the optimizing compiler and SIMD instructions, a build can take minutes on busy cores. */
    private static final Duration BUILD_PATIENCE = Duration.ofMinutes(6);

    private static final int COUNT = 20_000;
    private static final int DIMENSIONS = 32;
    private static final int BATCH = 25;
    private static final int SEARCHES = 20;
    private static final int TOP_K = 10;

    private static final String TABLE = """
            {"TableName": "pages", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [
               {"AttributeName": "id", "AttributeType": "N"}, {"AttributeName": "shop", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
             "VectorIndexes": [{"IndexName": "near", "VectorAttribute": {"AttributeName": "v"}, "Dimensions": %d,
               "SearchSchema": [{"AttributeName": "shop", "SearchSchemaElementType": "HASH"}],
               "DistanceFunction": "COSINE", "Projection": {"ProjectionType": "KEYS_ONLY"}}]}
            """.formatted(DIMENSIONS);

    private static final JsonObject SHOP = JsonObject.of("S", "ours");

    private final ClusteredVectors vectors =
            new ClusteredVectors(Seed.random(HnswIndexProcessTest.class), DIMENSIONS, 400);

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldBuildAnHnswIndexForManyVectorsThatAreSearched(@TempDir Path root) throws Exception {
        try (NodeProcess node = new NodeProcess(root, "a-0", new LoopbackNetwork().address(1))) {
            node.start();
            node.awaitNewestVersion();
            assertThat(node.api("CreateTable", new JsonObject(TABLE)).getInteger("status"))
                    .isEqualTo(200);
            await().atMost(PATIENCE).until(() -> describe(node).contains("\"TableStatus\":\"ACTIVE\""));
            // One batch short of the threshold for an HNSW index.
            for (int first = 0; first < COUNT - BATCH; first += BATCH) {
                putBatch(node, first);
            }
            await().atMost(PATIENCE).until(() -> describe(node).split("\"ItemCount\":" + (COUNT - BATCH)).length == 3);
            List<JsonArray> wanted = new ArrayList<>();
            List<Object> exact = new ArrayList<>();
            for (int i = 0; i < SEARCHES; i++) {
                wanted.add(vector(BATCH + i));
                exact.addAll(search(node, wanted.getLast()));
            }
            assertThat(node.metric("tepui_vectors_in_graphs")).isZero();

            // These items belong to other topics than the searched ones.
            putBatch(node, COUNT);
            await().atMost(BUILD_PATIENCE)
                    .failFast(() -> assertThat(node.log()).doesNotContain("low recall"))
                    .until(() -> search(node, wanted.getFirst()).size() == TOP_K
                            && node.metric("tepui_vectors_in_graphs") > 0.99 * COUNT);

            for (JsonArray vector : wanted) {
                exact.removeAll(search(node, vector));
            }
            assertThat(exact).as("missed").hasSizeLessThanOrEqualTo(SEARCHES * TOP_K / 20);

            double linked = node.metric("tepui_vectors_in_graphs");
            List<Object> before = search(node, wanted.getFirst());
            node.terminate();
            node.start();
            // Without a search, the node builds no HNSW index.
            await().atMost(PATIENCE).until(() -> node.isReady() && node.metric("tepui_vectors_in_graphs") >= linked);
            assertThat(search(node, wanted.getFirst())).isEqualTo(before);

            Path saved = node.data().resolve("hnsw");
            assertThat(saved).isNotEmptyDirectory();
            node.api("DeleteTable", JsonObject.of("TableName", "pages"));
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(saved).isEmptyDirectory());
        }
    }

    private static String describe(NodeProcess node) throws Exception {
        return node.api("DescribeTable", JsonObject.of("TableName", "pages")).encode();
    }

    private JsonArray vector(int number) {
        JsonArray vector = new JsonArray();
        for (float element : vectors.next(number)) {
            vector.add(JsonObject.of("N", Float.toString(element)));
        }
        return vector;
    }

    private void putBatch(NodeProcess node, int first) throws Exception {
        JsonArray writes = new JsonArray();
        for (int id = first; id < first + BATCH; id++) {
            JsonObject item = JsonObject.of(
                    "id", JsonObject.of("N", Integer.toString(id)), "shop", SHOP, "v", JsonObject.of("L", vector(id)));
            writes.add(JsonObject.of("PutRequest", JsonObject.of("Item", item)));
        }
        JsonObject response = node.api("BatchWriteItem", JsonObject.of("RequestItems", JsonObject.of("pages", writes)));
        assertThat(response.getJsonObject("UnprocessedItems"))
                .as("%s", response)
                .isEmpty();
    }

    /** Items with their scores. */
    private static List<Object> search(NodeProcess node, JsonArray vector) throws Exception {
        JsonObject response = node.api(
                "SearchVectors",
                JsonObject.of("TableName", "pages", "IndexName", "near", "SearchVector", vector, "TopK", TOP_K)
                        .put("SearchConditionExpression", "shop = :s")
                        .put("ExpressionAttributeValues", JsonObject.of(":s", SHOP)));
        assertThat(response.getJsonArray("SearchResults")).as("%s", response).hasSize(TOP_K);
        return response.getJsonArray("SearchResults").stream().toList();
    }
}
