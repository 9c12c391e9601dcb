package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** Reads the stream of the shared table while it is written, parent shards first, and replays it. */
final class StreamReplay implements Workload {
    static final String SPECIFICATION =
            "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'}";

    /** A page is empty if it covers only records for other consumers, such as those of a backfill. */
    private static final int EMPTY_PAGES_AT_END = 20;

    private final Scenario scenario;
    private final ChangeReplay replay = new ChangeReplay("the stream");
    private final Map<String, String> positions = new HashMap<>();
    private final Set<String> finished = new HashSet<>();
    private String stream;

    StreamReplay(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        scenario.changeDefinition(() -> stream = scenario.world
                .await(
                        "the table to accept a change",
                        () -> scenario.client.once(
                                "UpdateTable", "{'TableName': '%s', %s}", Scenario.TABLE, SPECIFICATION),
                        Response::isSuccess)
                .text("/TableDescription/LatestStreamArn"));
        scenario.world.await(
                "the stream", () -> describe().path("StreamStatus").asText().equals("ENABLED"));
    }

    private JsonNode describe() {
        return scenario.client
                .persistently("DescribeStream", "{'StreamArn': '%s'}", stream)
                .expecting()
                .body()
                .get("StreamDescription");
    }

    @Override
    public void run() {
        // A reader that comes late needs all records to be retained.
        if (scenario.loop.chance(0.5)) {
            scenario.repeat(() -> readShards(1));
        }
    }

    private void readShards(int emptyPages) {
        int finishedBefore;
        do {
            finishedBefore = finished.size();
            JsonNode shards = describe().get("Shards");
            List<String> unfinished = new ArrayList<>(shards.findValuesAsText("ShardId"));
            unfinished.removeAll(finished);
            for (JsonNode shard : shards) {
                String id = shard.get("ShardId").asText();
                JsonNode parent = shard.get("ParentShardId");
                if (unfinished.contains(id) && (parent == null || !unfinished.contains(parent.asText()))) {
                    read(
                            id,
                            parent != null,
                            shard.get("SequenceNumberRange").has("EndingSequenceNumber")
                                    ? EMPTY_PAGES_AT_END
                                    : emptyPages);
                }
            }
        } while (finished.size() > finishedBefore);
    }

    /** Reads a closed shard to its end. An empty page does not prove that an open one has no more records. */
    private void read(String shard, boolean isChild, int emptyPagesMax) {
        String iterator = iterator(shard);
        int emptyPages = 0;
        while (emptyPages < emptyPagesMax) {
            Response page = scenario.client
                    .persistently("GetRecords", "{'ShardIterator': '%s', 'Limit': 50}", iterator)
                    .expecting("ExpiredIteratorException");
            for (JsonNode record : page.body().path("Records")) {
                replay.apply(record);
                positions.put(shard, record.at("/dynamodb/SequenceNumber").asText());
            }
            iterator = page.text("/NextShardIterator");
            if (iterator.isEmpty()) {
                if (page.isSuccess()) {
                    finished.add(shard);
                }
                return;
            }
            emptyPages = page.body().path("Records").isEmpty() ? emptyPages + 1 : 0;
            if (isChild && emptyPages == 0) {
                scenario.loop.reach(Situation.CHILD_SHARD_READ);
            }
        }
    }

    private String iterator(String shard) {
        String start = positions.containsKey(shard)
                ? "'AFTER_SEQUENCE_NUMBER', 'SequenceNumber': '" + positions.get(shard) + "'"
                : "'TRIM_HORIZON'";
        Response response = scenario.client.persistently(
                "GetShardIterator",
                "{'StreamArn': '%s', 'ShardId': '%s', 'ShardIteratorType': %s}",
                stream,
                shard,
                start);
        if (response.error().equals("TrimmedDataAccessException") && positions.remove(shard) != null) {
            // All records before a leap have been read. If others are missing, the replay has a gap.
            scenario.loop.reach(Situation.STREAM_TRIMMED);
            return iterator(shard);
        }
        return response.expecting().text("/ShardIterator");
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        readShards(EMPTY_PAGES_AT_END);
        replay.checkEquals(items);
    }
}
