package dev.tepui.storage.feature.migration.source;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import java.util.List;

/**
 * The source table of a migration. A key is an {@link Item} that has only the key attributes.
 *
 * <p>Thread-safe. Every method blocks and throws {@link SourceException} on failure. The caller retries with backoff.
 */
public interface SourceTable extends AutoCloseable {
    /**
     * A key attribute.
     *
     * @param type S, N or B
     */
    record KeyAttribute(String name, String type) {}

    /**
     * The result of DescribeTable.
     *
     * @param tableId null if the source reports none
     * @param keySchema the partition key, then the sort key if there is one
     * @param itemCount an estimate, which DynamoDB updates about every six hours
     * @param streamArn null unless a stream is enabled
     */
    record Description(
            String tableArn,
            String tableId,
            List<KeyAttribute> keySchema,
            long itemCount,
            long sizeBytes,
            String streamArn) {}

    /**
     * The result of a read.
     *
     * @param lastKey the key after which a Scan continues; null at the end of the segment and for other reads
     * @param capacityUnits the consumed read capacity
     */
    record Page(List<Item> items, Item lastKey, double capacityUnits) {}

    /** Describes the table. */
    Description describe();

    /**
     * Reads one page of a segment, at most 1 MB, with strong consistency.
     *
     * @param afterKey null for the first page
     * @param limit the maximum number of items; 0 for no limit
     */
    Page scan(int segment, int totalSegments, Item afterKey, int limit);

    /** Reads any number of distinct keys with strong consistency. Returns the items that exist, in any order. */
    Page get(List<Item> keys);

    /**
     * Puts and deletes any number of items with distinct keys. After a failure, some may have been written.
     *
     * @param beforeRequest runs before every request, including retries, and throws to abort the write
     */
    void write(List<Item> puts, List<Item> deletedKeys, Runnable beforeRequest);

    /**
     * Starts to follow the table's stream. Every change is either delivered or visible to a strongly consistent read
     * that starts after this method has returned.
     */
    StreamFollower followFromNow();

    /**
     * Starts to follow the table's stream from before the time of an export.
     *
     * @throws SourceException with {@code STREAM_GAP} if the stream does not reach back that far
     */
    StreamFollower followFrom(long exportMillis);

    /** Continues after a {@link StreamFollower#checkpoint}, without sending a request. */
    StreamFollower resume(Bytes checkpoint);

    /** Releases the connections. Close the followers first. */
    @Override
    void close();
}
