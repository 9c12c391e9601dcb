package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.List;

/** Declares the {@link Command}s that join regions and replicate the items of global tables. */
public sealed interface RegionCommands permits Command {
    /** A data group's command for a global table. It is rejected unless the table has {@link VersioningSettings}. */
    sealed interface OfRegions extends DataCommand {}

    /**
     * Applies item versions from another region; the last writer wins. Returns {@code Reply.Replicated}. Idempotent.
     *
     * @param items must be well formed and match their keys; they are not validated again
     * @param indexes the table's local secondary indexes, or null if it has none
     */
    record ReplicateItems(int table, List<ArrivedItem> items, LocalIndexes indexes) implements OfRegions {}

    /**
     * A version of an item, and the hash that its key has here, see {@code encoding.KeyCodec.place}.
     *
     * @param origin the region that wrote it, for the change log; null below pool version 10
     */
    record ArrivedItem(int hash, RegionalItem version, String origin) {
        /** An item without an origin. */
        public ArrivedItem(int hash, RegionalItem version) {
            this(hash, version, null);
        }
    }

    /**
     * Records the current versions of items so that they are sent to all other regions again.
     *
     * @param places the items' positions (hash and key), which may include deleted items
     */
    record RepeatItems(int table, List<Bytes> places) implements OfRegions {}

    /**
     * Restarts replication to a region with all items and deletions, replacing its backlog of changes.
     *
     * @param capture the region's capture
     * @param passed the region's expected position; if it has advanced since, nothing changes
     */
    record Resend(int table, String capture, Position passed) implements OfRegions {}

    /**
     * Purges the tombstones of deleted items. Safe only when all regions have the deletion, because a region with an
     * earlier version would resurrect the item.
     *
     * @param places the items' positions (hash and key)
     * @param beforeMillis tombstones created here at or after this time are kept, see {@code ReadReply.StampedPlace}
     */
    record ForgetStamps(int table, List<Bytes> places, long beforeMillis) implements OfRegions {}

    /** A catalogue command for the replicas of a global table. */
    sealed interface OfJoining extends CatalogueCommand {}

    /**
     * Allocates a table number for a table's version timestamps, unless it has one, so that its groups start to assign
     * them. Returns {@code Reply.TableIs}. {@code region} is this pool's region.
     */
    record BeginStamps(int table, String region) implements OfJoining {}

    /**
     * Replaces the state of a table's replicas in other regions by compare-and-set. Returns {@code Reply.TableIs}, or
     * is rejected with RESOURCE_IN_USE if the state has changed; the sender then decides again from the current one.
     *
     * @param after the new state; the catalogue, not the sender, decides whether it is settled
     */
    record ReplaceReplicas(int table, TableReplicas before, TableReplicas after) implements OfJoining {}
}
