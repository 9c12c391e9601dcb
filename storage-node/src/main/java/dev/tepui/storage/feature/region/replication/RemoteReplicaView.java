package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import java.util.Set;

/**
 * The catalogue leader's view of a table's replica in another region.
 *
 * @param isAsked whether the region has been asked about the table at least once, with or without a response
 * @param hasResponded whether it has responded at least once
 * @param table the table in its last response; null if it has no such table
 * @param silentMillis the time since its last response
 * @param kept the IDs of the deleted tables that it keeps
 */
record RemoteReplicaView(
        boolean isAsked, boolean hasResponded, SharedTable table, long silentMillis, Set<String> kept) {
    /** The view of a region that keeps no deleted table. */
    RemoteReplicaView(boolean isAsked, boolean hasResponded, SharedTable table, long silentMillis) {
        this(isAsked, hasResponded, table, silentMillis, Set.of());
    }

    /** The view of a region that has not been asked yet. */
    static final RemoteReplicaView UNKNOWN = new RemoteReplicaView(false, false, null, 0);

    /** The same region with another generation of the table; null for none. */
    RemoteReplicaView with(SharedTable generation) {
        return new RemoteReplicaView(isAsked, hasResponded, generation, silentMillis, kept);
    }
}
