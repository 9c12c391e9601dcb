package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static dev.tepui.storage.process.PoolOfProcesses.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a pool in which one member's clock runs 25 hours ahead, using libfaketime. */
@SystemTest
@Timeout(300)
@IntegrationTest
class ClockSkewProcessTest {
    private static final int ITEMS = 30;
    private static final String TRIMMING_AGE =
            Pattern.quote("tepui_background_task_last_success_age_seconds{task=\"change-log-trimming\",}");

    @TempDir
    private Path root;

    private static Map<String, String> clockAhead() throws IOException {
        try (Stream<Path> architectures = Files.list(Path.of("/usr/lib"))) {
            Optional<Path> library = architectures
                    .map(directory -> directory.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
            TestEnvironment.requireInstalled("libfaketime", library.isPresent());
            return Map.of(
                    "LD_PRELOAD", library.get().toString(),
                    "FAKETIME", "+25h",
                    "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                    "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                    "FAKETIME_DISABLE_SHM", "1");
        }
    }

    @Test
    void shouldKeepTheStreamRecordsOfTheShardThatTheMemberLeads() throws Exception {
        // The member trims ten times per retention period.
        try (PoolOfProcesses pool = new PoolOfProcesses(root, List.of("a", "b", "c"))
                .with("TEPUI_STREAM_RETENTION_SECONDS", "150")
                .withInZone("a", clockAhead())) {
            pool.form();
            NodeProcess skewed = pool.nodes.getFirst();
            await().atMost(PATIENCE).until(() -> skewed.metric("tepui_clock_ahead_seconds") > 24 * 3_600);
            await().atMost(PATIENCE).until(skewed::leadsADataGroup);
            String stream = createTableWithItems(skewed);

            awaitTrimming(skewed);

            for (NodeProcess node : pool.nodes) {
                await().atMost(PATIENCE)
                        .untilAsserted(
                                () -> assertThat(countRecords(node, stream)).isEqualTo(ITEMS));
                assertThat(node.log()).doesNotContain("failed unexpectedly");
            }
        }
    }

    private static String createTableWithItems(NodeProcess node) throws Exception {
        JsonObject streamed = new JsonObject().put("StreamEnabled", true).put("StreamViewType", "KEYS_ONLY");
        String stream = node.api("CreateTable", NodeProcessTest.table(TABLE).put("StreamSpecification", streamed))
                .getJsonObject("TableDescription")
                .getString("LatestStreamArn");
        await().atMost(PATIENCE)
                .until(() -> describe(node, stream).getString("StreamStatus").equals("ENABLED"));
        for (int i = 0; i < ITEMS; i++) {
            JsonObject put = NodeProcessTest.put(TABLE, "item-" + i, "x");
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(() -> node.api("PutItem", put).getInteger("status") == 200);
        }
        return stream;
    }

    /** Waits until a run that began after this call has had a second to trim. */
    private static void awaitTrimming(NodeProcess node) {
        long start = System.nanoTime();
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
            double elapsedSeconds = (System.nanoTime() - start) / 1e9;
            double ageSeconds = node.metric(TRIMMING_AGE);
            return ageSeconds > 1 && ageSeconds < elapsedSeconds;
        });
    }

    private static JsonObject describe(NodeProcess node, String stream) throws Exception {
        return node.streams("DescribeStream", new JsonObject().put("StreamArn", stream))
                .getJsonObject("StreamDescription");
    }

    private static int countRecords(NodeProcess node, String stream) throws Exception {
        int records = 0;
        for (Object shard : describe(node, stream).getJsonArray("Shards")) {
            JsonObject request = new JsonObject()
                    .put("StreamArn", stream)
                    .put("ShardId", ((JsonObject) shard).getString("ShardId"))
                    .put("ShardIteratorType", "TRIM_HORIZON");
            String iterator = node.streams("GetShardIterator", request).getString("ShardIterator");
            records += node.streams("GetRecords", new JsonObject().put("ShardIterator", iterator))
                    .getJsonArray("Records")
                    .size();
        }
        return records;
    }
}
