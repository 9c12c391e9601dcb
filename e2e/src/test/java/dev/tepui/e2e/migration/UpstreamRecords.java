package dev.tepui.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the real stream of the pool behind the proxy, which has one member. Not thread-safe. */
final class UpstreamRecords {
    private static final int PAGE_RECORDS = 1_000;

    private final Upstream upstream;
    private final String streamArn;
    private final Map<String, String> iterators = new HashMap<>();
    private final Set<String> finished = new HashSet<>();
    private boolean isListingStale = true;

    UpstreamRecords(Upstream upstream, String streamArn) {
        this.upstream = upstream;
        this.streamArn = streamArn;
    }

    /** The stream's real description. */
    ObjectNode describe() {
        return (ObjectNode) call("DescribeStream", Upstream.object().put("StreamArn", streamArn))
                .get("StreamDescription");
    }

    /** Passes on all new records, in order for each item. */
    void drain(Consumer<ObjectNode> records) {
        int finishedBefore;
        do {
            finishedBefore = finished.size();
            if (isListingStale) {
                list();
            }
            for (String shard : Set.copyOf(iterators.keySet())) {
                drain(shard, records);
            }
        } while (finished.size() > finishedBefore);
    }

    private void list() {
        for (JsonNode shard : describe().get("Shards")) {
            String id = shard.get("ShardId").asText();
            boolean isReadable = !shard.has("ParentShardId")
                    || finished.contains(shard.get("ParentShardId").asText());
            if (isReadable && !finished.contains(id) && !iterators.containsKey(id)) {
                ObjectNode request = Upstream.object()
                        .put("StreamArn", streamArn)
                        .put("ShardId", id)
                        .put("ShardIteratorType", "TRIM_HORIZON");
                iterators.put(
                        id,
                        call("GetShardIterator", request).get("ShardIterator").asText());
            }
        }
        isListingStale = false;
    }

    private void drain(String shard, Consumer<ObjectNode> records) {
        JsonNode page;
        do {
            page = call("GetRecords", Upstream.object().put("ShardIterator", iterators.get(shard)));
            page.get("Records").forEach(record -> records.accept((ObjectNode) record));
            if (!page.hasNonNull("NextShardIterator")) {
                iterators.remove(shard);
                finished.add(shard);
                isListingStale = true;
                return;
            }
            iterators.put(shard, page.get("NextShardIterator").asText());
        } while (page.get("Records").size() == PAGE_RECORDS);
    }

    private ObjectNode call(String operation, JsonNode body) {
        return upstream.call(Upstream.STREAMS + operation, body);
    }
}
