package dev.tepui.storage.model.region;

import dev.tepui.storage.model.pool.Fence;
import java.util.List;

/** An idempotent control-plane request that one region sends to another on behalf of a client. */
public sealed interface RegionRequest {
    /** The table's name. */
    String table();

    /**
     * Creates a replica table, which receives its items from other regions.
     *
     * @param definition the table definition as JSON, in the shape of CreateTable
     * @param regions all regions of the table, including the new one
     * @param sourceId the table's ID in the requesting region; a table that was already created for this ID counts as
     *     the same table
     */
    record Create(String table, String definition, List<String> regions, String sourceId) implements RegionRequest {}

    /**
     * Adds a region to the table's list of regions, or removes it.
     *
     * @param awaitsWrites whether the region that leaves keeps its table, and retries until it has the receiver's
     *     writes
     */
    record Name(String table, String region, boolean joins, boolean awaitsWrites) implements RegionRequest {
        /** A request that does not wait for the receiver's writes. */
        public Name(String table, String region, boolean joins) {
            this(table, region, joins, false);
        }
    }

    /** Deletes the table and its items. */
    record Delete(String table) implements RegionRequest {}

    /** A request with the fence of the client's attempt. It has no effect once a retry has reached the region. */
    record Fenced(RegionRequest request, Fence fence) implements RegionRequest {
        @Override
        public String table() {
            return request.table();
        }
    }

    /** Wraps this request with the fence, if there is one. */
    default RegionRequest fencedBy(Fence fenceOrNull) {
        return fenceOrNull == null ? this : new Fenced(this, fenceOrNull);
    }

    /**
     * The response to a request.
     *
     * @param rejection the reason for the rejection; null on success
     * @param kind the DynamoDB error type, as in {@code command.Reply.Refused.Kind}; null on success
     */
    record Outcome(String kind, String rejection) {}
}
