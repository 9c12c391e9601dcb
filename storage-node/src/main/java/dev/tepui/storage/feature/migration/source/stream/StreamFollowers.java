package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.IteratorType;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ListedShard;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ShardPage;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.task.RetryTracker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Starts and resumes followers. Thread-safe. A start blocks, and throws {@link SourceException} on failure.
 *
 * @param pause blocks for some milliseconds
 * @param executors creates the executor for the requests of one follower, which shuts it down
 */
public record StreamFollowers(
        StreamApi api, LongSupplier clockMillis, LongConsumer pause, Supplier<ExecutorService> executors) {

    /** An export's items are from within a minute of its time. */
    private static final long EXPORT_WINDOW_MILLIS = Duration.ofMinutes(1).toMillis();

    /** How long a start waits for missing parents before it presumes that they have been trimmed. */
    private static final long LATE_PARENT_MILLIS = 10_000;

    /** Starts at the tip of every open shard. */
    public StreamFollower fromNow(String streamArn) {
        StreamOrigin origin = new StreamOrigin(streamArn, now(), false);
        ShardLineage lineage = ShardLineage.start(origin, awaitLineage(origin), now());
        Map<String, String> iterators = new HashMap<>();
        for (Shard shard : lineage.readable()) {
            iterators.put(shard.id(), retry(() -> api.iterator(streamArn, shard.id(), IteratorType.LATEST, null)));
        }
        return new PollingFollower(this, new StreamCheckpoint(origin, origin.sinceMillis(), lineage), iterators);
    }

    /** Starts at the oldest records, and skips those that an export certainly contains. */
    public StreamFollower fromExport(String streamArn, long exportMillis) {
        StreamOrigin origin = new StreamOrigin(streamArn, exportMillis - EXPORT_WINDOW_MILLIS, true);
        if (now() - origin.sinceMillis() >= StreamOrigin.RETAINED_MILLIS) {
            throw ShardLineage.gap("the export is older than the stream's oldest records");
        }
        ShardLineage lineage = ShardLineage.start(origin, awaitLineage(origin), now());
        if (!lineage.presumedTrimmed().isEmpty()) {
            throw ShardLineage.gap("shards from the last day have been trimmed");
        }
        return new PollingFollower(this, new StreamCheckpoint(origin, origin.sinceMillis(), lineage), Map.of());
    }

    /** Continues after a checkpoint. */
    public StreamFollower resume(Bytes checkpoint) {
        return new PollingFollower(this, StreamCheckpoint.decode(checkpoint), Map.of());
    }

    /** Lists the shards until the listings together have every parent that cannot have been trimmed. */
    private Map<String, ListedShard> awaitLineage(StreamOrigin origin) {
        Map<String, ListedShard> shards = new HashMap<>(list(origin));
        long deadline = now() + LATE_PARENT_MILLIS;
        while (!ShardLineage.lateParents(shards, now()).isEmpty() && now() < deadline) {
            pause.accept(ShardListing.PAGE_INTERVAL_MILLIS);
            shards.putAll(list(origin));
        }
        if (shards.isEmpty()) {
            throw new SourceException(Kind.STREAM_DISABLED, "The source's stream has no shards yet.");
        }
        return shards;
    }

    private Map<String, ListedShard> list(StreamOrigin origin) {
        ShardListing listing = new ShardListing(now());
        while (true) {
            ShardPage page = retry(() -> api.describe(origin.streamArn(), listing.lastShardId()));
            if (!"ENABLED".equals(page.status())) {
                throw new SourceException(
                        Kind.STREAM_DISABLED, "The source's stream is not enabled yet, or is being disabled.");
            }
            if (origin.isExport() && page.createdMillis() > origin.sinceMillis()) {
                throw ShardLineage.gap("the stream was enabled less than a minute before the export, or after it");
            }
            if (listing.add(page)) {
                return listing.shards();
            }
            pause.accept(ShardListing.PAGE_INTERVAL_MILLIS);
        }
    }

    /** A start takes a request for each shard, so it must survive occasional failures. */
    private <T> T retry(Supplier<T> request) {
        RetryTracker<SourceException> retries = new RetryTracker<>();
        while (true) {
            try {
                return request.get();
            } catch (SourceException failure) {
                long backoff = retries.fail(failure, now());
                boolean isTransient = failure.kind() == Kind.THROTTLED || failure.kind() == Kind.UNREACHABLE;
                if (!isTransient || retries.problem(now()) != null) {
                    throw failure;
                }
                pause.accept(backoff);
            }
        }
    }

    private long now() {
        return clockMillis.getAsLong();
    }
}
