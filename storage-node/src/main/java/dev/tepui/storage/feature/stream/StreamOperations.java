package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operations of DynamoDB Streams. */
public final class StreamOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of("DescribeStream", "GetRecords", "GetShardIterator", "ListStreams");

    private StreamOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param region the region in stream ARNs
     * @param retention how long records are kept
     */
    public static Map<String, Operation> of(
            Tables tables, Groups groups, String region, PoolTime poolTime, StreamRetention retention) {
        StreamLookup streams = new StreamLookup(tables, groups, region, retention);
        return new TreeMap<>(Map.of(
                "DescribeStream", new DescribeStream(streams),
                "GetRecords", new GetRecords(streams, poolTime),
                "GetShardIterator", new GetShardIterator(streams, poolTime),
                "ListStreams", new ListStreams(streams)));
    }
}
