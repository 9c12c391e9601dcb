package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ListedShard;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ShardPage;
import java.util.Map;
import java.util.TreeMap;

/** Collects the pages of one pass through DescribeStream. Not thread-safe. */
final class ShardListing {
    /** DynamoDB allows ten DescribeStream calls a second. */
    static final long PAGE_INTERVAL_MILLIS = 125;

    /** Bounds memory and the checkpoint. DynamoDB lists about seven shards for each partition. */
    private static final int SHARDS_MAX = 20_000;

    private final long startedMillis;
    private final Map<String, ListedShard> shards = new TreeMap<>();
    private String lastShardId;

    ShardListing(long startedMillis) {
        this.startedMillis = startedMillis;
    }

    /** Adds a page, and returns whether it was the last. */
    boolean add(ShardPage page) {
        if (shards.size() > SHARDS_MAX) {
            throw new SourceException(
                    SourceException.Kind.REJECTED,
                    "The source's stream has more than " + SHARDS_MAX + " shards, which a migration cannot follow.");
        }
        page.shards().forEach(shard -> shards.put(shard.id(), shard));
        lastShardId = page.lastShardId();
        return lastShardId == null;
    }

    /** The shard after which the next page starts; null for the first page. */
    String lastShardId() {
        return lastShardId;
    }

    long startedMillis() {
        return startedMillis;
    }

    Map<String, ListedShard> shards() {
        return shards;
    }
}
