package dev.tepui.storage.model.region;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state that a region periodically reports to a peer region.
 *
 * @param nowMillis the time according to the sender's pool clock
 * @param tables the tables that should be replicated to other regions; a response also includes the requested ones
 * @param poolVersion the sender's pool version, which all its members support; 0 if it announces none
 * @param restores the restores in place of those tables
 * @param kept the IDs of the global tables whose deletion can be undone
 */
public record RegionHandshake(
        String region,
        long nowMillis,
        List<SharedTable> tables,
        int poolVersion,
        List<SharedRestore> restores,
        Set<String> kept) {

    /** The handshake of a region that has restored none of these tables in place. */
    public RegionHandshake(String region, long nowMillis, List<SharedTable> tables, int poolVersion) {
        this(region, nowMillis, tables, poolVersion, List.of(), Set.of());
    }

    /**
     * A table in the sending region.
     *
     * @param id the table's ID in that region
     * @param keys the key schema and types as text, which must be equal in all regions
     * @param hasFirstItems whether it had items before it was joined with any other table; two such tables cannot join.
     *     Null while unknown
     * @param isFilled whether clients may use it; false while it waits for the items of other regions
     * @param parted the IDs of the tables that it was once joined with, see {@link TombstoneWatermark#parted}
     * @param links the replication progress for each other region that it lists or is leaving; empty if no other region
     *     has the table
     * @param settings the settings that all regions share; null while it has no version timestamps
     */
    public record SharedTable(
            String name,
            String id,
            String keys,
            Boolean hasFirstItems,
            boolean isFilled,
            Set<String> parted,
            Map<String, Link> links,
            Settings settings) {
        /** Whether one of the two has accepted the other, or both replicate with the same third table. */
        public boolean isRelatedTo(SharedTable other) {
            return peerIds().contains(other.id) || other.peerIds().contains(id) || sharesPeerWith(other);
        }

        /** Whether both replicate with the same third table, so that their items have the same history. */
        public boolean sharesPeerWith(SharedTable other) {
            return !Collections.disjoint(peerIds(), other.peerIds());
        }

        /** The identifiers of the tables to which it sends its changes. */
        public Set<String> peerIds() {
            return links.values().stream()
                    .map(Link::tableId)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet());
        }

        /** Whether the two tables were once joined. If so, each may hold items that the other has deleted since. */
        public boolean hasPartedFrom(SharedTable other) {
            return parted.contains(other.id) || other.parted.contains(id);
        }
    }

    /**
     * The progress of replicating a table to one other region.
     *
     * @param tableId the ID of the destination table; null if replication has not started
     * @param isCopied whether the initial copy of the existing items is complete
     */
    public record Link(String tableId, boolean isCopied) {}

    /**
     * The settings that must be equal in all regions.
     *
     * @param stamp the version timestamp of their last change; the last writer wins
     * @param definition the settings as CreateTable JSON
     * @param versions the version of each setting; null until the region has first merged its settings
     * @param rejection the reason why that region's table cannot apply them; null if it can, or if the region does not
     *     report it
     */
    public record Settings(VersionTimestamp stamp, String definition, SettingVersions versions, String rejection) {}
}
