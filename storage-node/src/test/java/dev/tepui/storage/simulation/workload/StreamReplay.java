package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** Reads the stream of the shared table while it is written, parent shards first, and replays it. */
final class StreamReplay implements Workload {
    private static final String ENABLING = """
            {'TableName': '%s', \
            'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'}}""";

    private static final int EMPTY_PAGES_AT_TIP = 3;
    private static final int EMPTY_PAGES_OF_CLOSED_SHARD = 20;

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
        stream = scenario.tables
                .change("UpdateTable", ENABLING.formatted(Scenario.TABLE))
                .text("/TableDescription/LatestStreamArn");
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
        scenario.repeat(15_000, this::readShards);
    }

    private void readShards() {
        int finishedBefore;
        do {
            finishedBefore = finished.size();
            for (JsonNode shard : describe().get("Shards")) {
                String id = shard.get("ShardId").asText();
                JsonNode parent = shard.get("ParentShardId");
                if (!finished.contains(id) && (parent == null || finished.contains(parent.asText()))) {
                    read(id, parent != null, shard.get("SequenceNumberRange").has("EndingSequenceNumber"));
                }
            }
        } while (finished.size() > finishedBefore);
    }

    /** Reads a closed shard to its end. An empty page does not prove that an open one has no more records. */
    private void read(String shard, boolean isChild, boolean isClosed) {
        String start = positions.containsKey(shard)
                ? "'AFTER_SEQUENCE_NUMBER', 'SequenceNumber': '" + positions.get(shard) + "'"
                : "'TRIM_HORIZON'";
        String iterator = scenario.client
                .persistently(
                        "GetShardIterator",
                        "{'StreamArn': '%s', 'ShardId': '%s', 'ShardIteratorType': %s}",
                        stream,
                        shard,
                        start)
                .expecting()
                .text("/ShardIterator");
        int emptyPages = 0;
        while (emptyPages < (isClosed ? EMPTY_PAGES_OF_CLOSED_SHARD : EMPTY_PAGES_AT_TIP)) {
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

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        readShards();
        replay.checkEquals(items);
    }
}
