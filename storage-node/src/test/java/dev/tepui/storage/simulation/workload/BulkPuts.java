package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Puts records from files into the shared table. The replays of its changes show that each is applied once. */
final class BulkPuts implements Workload {
    private static final int FILES = 3;
    private static final int RECORDS_MAX = 15;

    private final Scenario scenario;
    private final SortedMap<String, String> writers = new TreeMap<>();

    BulkPuts(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(40_000, () -> {
            String prefix = scenario.newId("bulk") + "/";
            int records = IntStream.range(0, FILES)
                    .map(file -> writeFile(prefix + file))
                    .sum();
            String request = """
                    {'TableName': '%s', 'ClientToken': '%s', 'InputS3Configuration': \
                    {'S3Bucket': 'files', 'S3KeyPrefix': '%s', 'InputFormat': 'DYNAMODB_JSON'}, \
                    'OutputS3Configuration': {'S3Bucket': 'files', 'S3KeyPrefix': 'reports', 'OutputType': ['ERROR']}}\
                    """.formatted(Scenario.TABLE, scenario.newId("token"), prefix);
            String arn = scenario.world
                    .await(
                            "the start of a bulk put",
                            () -> scenario.client
                                    .persistently("StartBulkPutItems", request)
                                    .expecting("ResourceInUseException"),
                            Response::isSuccess)
                    .text("/BulkOperationDescription/BulkOperationArn");
            JsonNode job = Jobs.await(scenario, "BulkOperation", arn);
            assertThat(job.path("ProcessedItemCount").asInt())
                    .as("the count in " + job)
                    .isEqualTo(records);
            scenario.loop.reach(Situation.BULK_PUT_COMPLETED);
        });
    }

    /** Returns the number of records. */
    private int writeFile(String name) {
        int records = scenario.loop.random().nextInt(1, RECORDS_MAX);
        StringBuilder lines = new StringBuilder();
        for (int record = 0; record < records; record++) {
            String key = scenario.newId("bulk-");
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
