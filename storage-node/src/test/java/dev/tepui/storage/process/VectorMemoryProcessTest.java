package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node whose vector memory fills up: no data is lost, the node does not crash, and deletions free memory. */
@SystemTest
@Timeout(200)
@IntegrationTest
class VectorMemoryProcessTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Keys are on the heap, where each byte counts three times, so a few short vectors fill the memory. */
    private static final int KEY_BYTES = 2_000;

    /** The number of keys that fit in 1% of 512 MiB. */
    private static final int FITTING = (512 << 20) / 100 / (3 * KEY_BYTES);

    private static final int BATCH = 25;

    @TempDir
    Path root;

    private NodeProcess node;

    @AfterEach
    void stop() {
        node.close();
    }

    private void start() {
        node.start();
        await().atMost(PATIENCE).failFast(node.log(), () -> !node.isAlive()).until(node::isReady);
    }

    private static JsonObject table() {
        return NodeProcessTest.table("pages")
                .put(
                        "VectorIndexes",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("IndexName", "near")
                                        .put("VectorAttribute", new JsonObject().put("AttributeName", "v"))
                                        .put("Dimensions", 1)
                                        .put("DistanceFunction", "EUCLIDEAN")
                                        .put("Projection", new JsonObject().put("ProjectionType", "KEYS_ONLY"))));
    }

    private static JsonArray vector(int number) {
        return new JsonArray().add(new JsonObject().put("N", Integer.toString(number)));
    }

    private static String key(int id) {
        return id + "x".repeat(KEY_BYTES - 4);
    }

    private static JsonObject item(int id) {
        return new JsonObject()
                .put("id", new JsonObject().put("S", key(id)))
                .put("v", new JsonObject().put("L", vector(id)));
    }

    private JsonObject put(int id) throws Exception {
        return node.api("PutItem", new JsonObject().put("TableName", "pages").put("Item", item(id)));
    }

    /** Writes one batch of items, starting at {@code first}. */
    private JsonObject putAll(int first) throws Exception {
        JsonArray writes = new JsonArray();
        for (int id = first; id < first + BATCH; id++) {
            writes.add(new JsonObject().put("PutRequest", new JsonObject().put("Item", item(id))));
        }
        return batch(writes);
    }

    private JsonObject batch(JsonArray writes) throws Exception {
        return node.api("BatchWriteItem", new JsonObject().put("RequestItems", new JsonObject().put("pages", writes)));
    }

    private static boolean isDone(JsonObject batch) {
        return batch.getInteger("status") == 200
                && batch.getJsonObject("UnprocessedItems").isEmpty();
    }

    private boolean isTaken(int id) throws Exception {
        return put(id).getInteger("status") == 200;
    }

    /** Returns the key of the item nearest to the given item's vector; null if the search fails. */
    private String nearest(int id) throws Exception {
        JsonObject response = node.api(
                "SearchVectors",
                new JsonObject()
                        .put("TableName", "pages")
                        .put("IndexName", "near")
                        .put("SearchVector", vector(id))
                        .put("TopK", 1));
        return response.getInteger("status") != 200
                        || response.getJsonArray("SearchResults").isEmpty()
                ? null
                : response.getJsonArray("SearchResults")
                        .getJsonObject(0)
                        .getJsonObject("Item")
                        .getJsonObject("id")
                        .getString("S");
    }

    /** Waits until the index has the item. */
    private void awaitNearest(int id) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> key(id).equals(nearest(id)));
    }

    @Test
    void shouldRejectVectorsWhenMemoryIsFullAndResumeAfterDeletions() throws Exception {
        node = new NodeProcess(root, "a-0", NETWORK.address(1))
                .with("TEPUI_MEMORY_BYTES", String.valueOf(512 << 20))
                .with("TEPUI_VECTOR_MEMORY_PERCENT", "1");
        start();
        node.awaitNewestVersion();
        assertThat(node.api("CreateTable", table()).getInteger("status")).isEqualTo(200);
        await().atMost(PATIENCE).until(() -> isTaken(0));
        awaitNearest(0);

        int count = 1;
        double nearlyFull = 0.9 * node.metric("tepui_vector_memory_limit_bytes");
        while (count < 2 * FITTING && node.metric("tepui_vector_memory_bytes") < nearlyFull && isDone(putAll(count))) {
            count += BATCH;
            awaitNearest(count - 1);
        }
        // The node notices shortly afterwards. Until then, rewriting the same item uses no more memory.
        int next = count;
        JsonObject response = await().atMost(PATIENCE).until(() -> put(next), put -> put.getInteger("status") != 200);
        assertThat(response.getString("__type")).as("%s", response).endsWith("ValidationException");
        assertThat(response.getString("message")).contains("spec.vectorMemoryPercent");
        assertThat(count).isBetween(FITTING * 8 / 10, FITTING);
        JsonObject other = NodeProcessTest.put("pages", "other", "");
        other.getJsonObject("Item").remove("v");
        assertThat(node.api("PutItem", other).getInteger("status")).isEqualTo(200);
        int last = count - 1;

        node.kill();
        start();
        await().atMost(PATIENCE).until(() -> node.metric("tepui_vector_memory_bytes") > 0);
        assertThat(node.metric("tepui_vector_indexes_missing")).isZero();
        assertThat(nearest(last)).isEqualTo(key(last));

        for (int first = 0; first < count; first += 2 * BATCH) {
            JsonArray deletions = new JsonArray();
            for (int id = first; id < first + 2 * BATCH; id += 2) {
                JsonObject key = new JsonObject().put("id", new JsonObject().put("S", key(id)));
                deletions.add(new JsonObject().put("DeleteRequest", new JsonObject().put("Key", key)));
            }
            assertThat(isDone(batch(deletions))).isTrue();
        }
        await().atMost(PATIENCE).until(() -> isTaken(next));
        awaitNearest(next);

        node.kill();
        node.with("TEPUI_VECTOR_MEMORY_PERCENT", "0");
        start();
        await().atMost(PATIENCE).until(() -> node.metric("tepui_vector_indexes_missing") > 0);
        assertThat(nearest(next)).as("without any memory for vectors").isEqualTo(key(next));
    }
}
