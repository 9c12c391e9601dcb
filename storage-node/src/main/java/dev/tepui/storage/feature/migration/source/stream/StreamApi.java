package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import java.util.List;

/**
 * The operations of DynamoDB Streams. Thread-safe. Every method blocks for one request and throws
 * {@link SourceException} on failure: {@code STREAM_GAP} for a trimmed position, and {@code REJECTED} for an expired
 * iterator.
 */
public interface StreamApi {
    /** The iterator types that a follower uses. */
    enum IteratorType {
        TRIM_HORIZON,
        LATEST,
        AFTER_SEQUENCE_NUMBER
    }

    /**
     * A shard as DescribeStream lists it.
     *
     * @param parentId null if it has no parent
     * @param firstSequence the start of its sequence number range; null if the source reports none
     */
    record ListedShard(String id, String parentId, String firstSequence, boolean isClosed) {}

    /**
     * A page of DescribeStream.
     *
     * @param status ENABLING, ENABLED, DISABLING or DISABLED
     * @param createdMillis when the stream was requested; 0 if the source does not report it
     * @param lastShardId the shard after which the next page starts; null on the last page
     */
    record ShardPage(String status, long createdMillis, List<ListedShard> shards, String lastShardId) {}

    /**
     * A page of GetRecords.
     *
     * @param lastSequence the sequence number of the last change; null if there is none
     * @param nextIterator null at the end of a closed shard
     */
    record RecordPage(List<SourceChange> changes, String lastSequence, long sizeBytes, String nextIterator) {}

    /** Lists the shards after {@code afterShardId}, which is null for the first page. */
    ShardPage describe(String streamArn, String afterShardId);

    /** Returns a shard iterator. {@code sequence} is null unless the type needs it. */
    String iterator(String streamArn, String shardId, IteratorType type, String sequence);

    /** Reads at most {@code limit} records. */
    RecordPage records(String iterator, int limit);
}
