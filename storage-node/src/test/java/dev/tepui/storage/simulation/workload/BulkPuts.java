package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Puts records from files into the shared table. Each is applied once, also if a client changes the item at once. */
final class BulkPuts implements Workload {
    private static final int FILES = 3;
    private static final int RECORDS_MAX = 8;

    private final Scenario scenario;
    private final SortedMap<String, String> writers = new TreeMap<>();
    private final List<String> untouched = new ArrayList<>();
    private boolean isRunning;

    BulkPuts(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            isRunning = true;
            String prefix = scenario.newId("bulk") + "/";
            int records = IntStream.range(0, FILES)
                    .map(file -> writeFile(prefix + file))
                    .sum();
            String request = """
                    {'TableName': '%s', 'ClientToken': '%s', 'InputS3Configuration': \
                    {'S3Bucket': 'files', 'S3KeyPrefix': '%s', 'InputFormat': 'DYNAMODB_JSON'}, \
                    'OutputS3Configuration': {'S3Bucket': 'files', 'S3KeyPrefix': 'reports', 'OutputType': ['ERROR']}}\
                    """.formatted(Scenario.TABLE, scenario.newId("token"), prefix);
            CompletableFuture<Void> overwrites = scenario.loop.main().spawn("overwriter", this::overwriteNewItems);
            Optional<JsonNode> job = Jobs.run(scenario, "BulkOperation", () -> start(request));
            isRunning = false;
            overwrites.join();
            if (job.isPresent()) {
                assertThat(job.get().path("ProcessedItemCount").asInt())
                        .as("the count in " + job)
                        .isEqualTo(records);
                scenario.loop.reach(Situation.BULK_PUT_COMPLETED);
            } else {
                untouched.forEach(writers::remove);
            }
            untouched.clear();
        });
    }

    private Response start(String request) {
        return scenario.world.await(
                "the start of a bulk put",
                () -> scenario.client.persistently("StartBulkPutItems", request).expecting("ResourceInUseException"),
                Response::isSuccess);
    }

    /** Overwrites records as soon as they appear. A record that is applied again would undo that. */
    private void overwriteNewItems() {
        while (isRunning && !untouched.isEmpty()) {
            String key = scenario.loop.pick(untouched);
            String writer = scenario.newId("w");
            Response response = scenario.client.call(
                    "PutItem",
                    "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}}, "
                            + "'ConditionExpression': 'attribute_exists(pk)'}",
                    Scenario.TABLE,
                    key,
                    writer);
            if (response.isSuccess() || response.isUnknown()) {
                untouched.remove(key);
                writers.compute(key, (same, before) -> response.isSuccess() ? writer : null);
            }
            scenario.loop.pause(response.isSuccess() ? 0 : 100);
        }
    }

    /** Returns the number of records. */
    private int writeFile(String name) {
        int records = scenario.loop.random().nextInt(1, RECORDS_MAX);
        StringBuilder lines = new StringBuilder();
        for (int record = 0; record < records; record++) {
            String key = scenario.newId("bulk-");
            untouched.add(key);
            writers.put(key, scenario.newId("w"));
            lines.append("{'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}, 'g': {'S': 'g1'}}}%n"
                    .formatted(key, writers.get(key)));
        }
        scenario.world
                .buckets()
                .bucket("files")
                .put(name, lines.toString().replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        return records;
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        writers.forEach((key, writer) ->
                assertThat(Scenario.version(items, key).writer()).as(key).isEqualTo(writer));
    }
}
