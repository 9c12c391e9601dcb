package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a stream of the first pool, parent shards first. Each call continues where the last one has ended. */
public final class StreamReader {
    /** A page is empty if it covers only records for other consumers, such as those of a backfill. */
    private static final int EMPTY_PAGES_AT_END = 20;

    private final EventLoop loop;
    private final Client client;
    private final String stream;
    private final Map<String, String> positions = new HashMap<>();
    private final Set<String> finished = new HashSet<>();
    private final List<JsonNode> records = new ArrayList<>();

    public StreamReader(World world, Client client, String stream) {
        this.stream = stream;
        loop = world.loop();
        this.client = client;
    }

    /** Returns all records that it has ever read. */
    public List<JsonNode> readToEnd() {
        readShards(EMPTY_PAGES_AT_END);
        return records;
    }

    JsonNode describe() {
        return client.persistently("DescribeStream", "{'StreamArn': '%s'}", stream)
                .expecting()
                .body()
                .get("StreamDescription");
    }

    /** Reads each open shard until this many pages in a row are empty. */
    void readShards(int emptyPages) {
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
            Response page = client.persistently("GetRecords", "{'ShardIterator': '%s', 'Limit': 50}", iterator)
                    .expecting("ExpiredIteratorException");
            for (JsonNode record : page.body().path("Records")) {
                records.add(record);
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
                loop.reach(Situation.CHILD_SHARD_READ);
            }
        }
    }

    private String iterator(String shard) {
        String start = positions.containsKey(shard)
                ? "'AFTER_SEQUENCE_NUMBER', 'SequenceNumber': '" + positions.get(shard) + "'"
                : "'TRIM_HORIZON'";
        Response response = client.persistently(
                "GetShardIterator",
                "{'StreamArn': '%s', 'ShardId': '%s', 'ShardIteratorType': %s}",
                stream,
                shard,
                start);
        if (response.error().equals("TrimmedDataAccessException") && positions.remove(shard) != null) {
            // All records before a leap have been read. If others are missing, the replay has a gap.
            loop.reach(Situation.STREAM_TRIMMED);
            return iterator(shard);
        }
        return response.expecting().text("/ShardIterator");
    }
}
