package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bulk put on three members continues through a split and a killed member, with input larger than their heaps. */
@Slow
@IntegrationTest
class BulkPutProcessTest {
    private static final int FILES = 4;
    private static final int RECORDS = 20_000;
    private static final String PAYLOAD = "x".repeat(4_000);

    @TempDir
    Path root;

    @Test
    void shouldWriteEveryRecordDespiteASplitAndACrash() throws Exception {
        Path objects = root.resolve("objects");
        for (int file = 0; file < FILES; file++) {
            writeRecords(Files.createDirectories(objects.resolve("files")).resolve("in-" + file), file);
        }
        try (PoolOfProcesses pool =
                new PoolOfProcesses(root, List.of("a", "b", "c")).with("TEPUI_OBJECT_STORE", "file://" + objects)) {
            pool.form();
            pool.createTable();
            NodeProcess client = pool.nodes.getFirst();
            JsonObject job = start(client);

            await().atMost(PoolOfProcesses.PATIENCE)
                    .until(() -> describe(client, job).getInteger("ProcessedItemCount", 0) > 0);
            await().atMost(PoolOfProcesses.PATIENCE)
                    .until(() -> client.admin("POST", "/v1/groups/0/split", "").statusCode() == 202);
            await().atMost(PoolOfProcesses.PATIENCE).until(() -> pool.groups() > PoolOfProcesses.GROUPS);
            NodeProcess worker = await().atMost(PoolOfProcesses.PATIENCE)
                    .until(
                            () -> pool.nodes.stream()
                                    .filter(BulkPutProcessTest::runsAPart)
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            worker.kill();
            worker.start();
            pool.awaitReady(worker);

            JsonObject ended = await().atMost(Duration.ofMinutes(5))
                    .until(() -> describe(client, job), state -> state.containsKey("EndTime"));
            assertThat(ended.getString("BulkOperationStatus"))
                    .as(ended.encode())
                    .isEqualTo("COMPLETED");
            assertThat(ended.getInteger("ProcessedItemCount")).isEqualTo(FILES * RECORDS);
            assertThat(count(client)).isEqualTo(FILES * RECORDS);
            assertThat(pool.nodes).allMatch(NodeProcess::isAlive);
        }
    }

    private static JsonObject start(NodeProcess node) throws Exception {
        JsonObject request = JsonObject.of(
                "TableName",
                PoolOfProcesses.TABLE,
                "ClientToken",
                "token",
                "MaxWriteRequestUnits",
                16_000,
                "InputS3Configuration",
                JsonObject.of("S3Bucket", "files", "InputFormat", "DYNAMODB_JSON", "InputCompressionType", "GZIP"),
                "OutputS3Configuration",
                JsonObject.of("S3Bucket", "files", "OutputType", JsonArray.of("ERROR")));
        JsonObject started = node.api("StartBulkPutItems", request);
        assertThat(started.getInteger("status")).as(started.encode()).isEqualTo(200);
        return JsonObject.of(
                "BulkOperationArn",
                started.getJsonObject("BulkOperationDescription").getString("BulkOperationArn"));
    }

    private static JsonObject describe(NodeProcess node, JsonObject job) throws Exception {
        return node.api("DescribeBulkOperation", job).getJsonObject("BulkOperationDescription", new JsonObject());
    }

    private static boolean runsAPart(NodeProcess node) {
        String[] attempts = node.data().resolve("attempts").toFile().list();
        return attempts != null && attempts.length > 0;
    }

    private static int count(NodeProcess node) throws Exception {
        JsonObject scan = JsonObject.of("TableName", PoolOfProcesses.TABLE, "Select", "COUNT", "ConsistentRead", true);
        int items = 0;
        do {
            JsonObject page = await().atMost(PoolOfProcesses.PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(() -> node.api("Scan", scan), response -> response.containsKey("Count"));
            items += page.getInteger("Count");
            scan.put("ExclusiveStartKey", page.getJsonObject("LastEvaluatedKey"));
        } while (scan.getJsonObject("ExclusiveStartKey") != null);
        return items;
    }

    private static void writeRecords(Path file, int number) throws IOException {
        try (Writer out =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            for (int record = 0; record < RECORDS; record++) {
                out.write("{\"Item\":{\"id\":{\"S\":\"" + number + "-" + record + "\"},\"v\":{\"S\":\"" + PAYLOAD
                        + "\"}}}\n");
            }
        }
    }
}
