package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.ExpiryState;
import java.util.List;
import java.util.UUID;

/** The reply to a {@link Read}. Items are in the value encoding. */
public sealed interface ReadReply {
    /** The item, or null. */
    record ItemIs(Bytes item) implements ReadReply {}

    /**
     * A page of items. {@code lastKey} (hash and key) is that of the last item if the range may hold more, otherwise
     * null.
     *
     * @param scannedBytes the sum of the item sizes according to DynamoDB's size rules
     */
    record Page(List<Bytes> items, Bytes lastKey, long scannedBytes) implements ReadReply {}

    /**
     * A page of the change log, in order.
     *
     * @param upTo the position up to which the page is complete, and from which to continue
     * @param captures the table's captures and trim position; a reader that requested trimmed changes has missed some
     * @param splitAt the index of the first entry after the requested position that split the group; 0 if there is none
     */
    record ChangesAre(List<Change> changes, Position upTo, Captures captures, long splitAt) implements ReadReply {

        /** The size of the images in memory. */
        public long imageBytes() {
            return changes.stream().mapToLong(Change::imageBytes).sum();
        }
    }

    /** See {@link Read.GetLoaded}. */
    record LoadedAre(LoadedRanges loaded) implements ReadReply {}

    /** The captures of a table as of the log entry {@code appliedIndex}. */
    record CapturesAre(Captures captures, long appliedIndex) implements ReadReply {}

    /**
     * The expired items of a table.
     *
     * @param state the group's TTL state for the table
     * @param positions the hash and key of the items to delete, earliest expiry first
     * @param oldestSeconds the earliest expiry time of all expired items, epoch seconds; 0 if there is none
     */
    record ExpiredAre(ExpiryState state, List<Bytes> positions, long oldestSeconds) implements ReadReply {}

    /** The results of {@link Read.SearchVectors}, nearest first. Ties are ordered by position. */
    record VectorsAre(List<Found> nearest) implements ReadReply {}

    /**
     * One result of a vector search.
     *
     * @param score the score according to the index's distance function
     * @param place the entry's hash and key
     * @param entry the entry as the index stores it, see {@code IndexEntry}
     */
    record Found(float score, Bytes place, Bytes entry) {}

    /**
     * The index's vectors do not fit into the member's vector memory, and the search covers too many to read from the
     * store.
     */
    record VectorsDoNotFit() implements ReadReply {}

    /**
     * Items read at one point in time.
     *
     * @param index the index of the last applied entry at that time
     * @param items the items in the order of the keys; null for a missing item
     * @param locked whether a transaction has locked each item, in the same order
     */
    record ItemsAre(long index, List<Bytes> items, List<Boolean> locked) implements ReadReply {}

    /** Whether each item is unchanged. An unchanged item may be reported as changed. See {@link Read.GetUnchanged}. */
    record UnchangedAre(List<Boolean> unchanged) implements ReadReply {}

    /**
     * The result of {@link Read.TryTransaction}. If all actions can succeed, it is {@link Reply.Prepared} with stage
     * COMMITTED.
     */
    record Tried(Reply outcome) implements ReadReply {}

    /** See {@link Read.TryToken}; null when the token is not known. */
    record TokenIs(UsedToken use) implements ReadReply {}

    /**
     * The token has not been claimed yet, see {@link Read.TryToken}.
     *
     * @param coordinators the groups that know whether it was used for a different request; usually none
     */
    record TokenTried(List<Integer> coordinators) implements ReadReply {}

    /**
     * The use of a token.
     *
     * @param digest the digest of the request, see {@link Transaction.Token}
     * @param atMillis the time of use, epoch milliseconds
     */
    record UsedToken(UUID transaction, int coordinator, Bytes digest, long atMillis) {}

    /** See {@link Read.GetTransactions}. */
    record TransactionsAre(List<PreparedPart> prepared, List<Commitment> committed) implements ReadReply {}

    /** A transaction that a group has prepared but not yet finished. */
    record PreparedPart(UUID transaction, int coordinator, List<Integer> participants) {}

    /**
     * A coordinator's commit decision, kept until all participants have committed.
     *
     * @param participants all participants
     * @param afterMillis see {@link Command.FinishTransaction}
     */
    record Commitment(UUID transaction, List<Integer> participants, long afterMillis) {}

    /**
     * The result of {@link Read.GetInventory}.
     *
     * @param stored the numbers of the tables and indexes for which the group has items or settings, in ascending order
     * @param dropped the numbers that the group has dropped
     * @param splits the splits that produced the group
     */
    record InventoryIs(List<Integer> stored, List<Integer> dropped, List<GroupLayout.Split> splits)
            implements ReadReply {}

    /**
     * The result of {@link Read.GetStatistics}. After splits, only the sums over all groups are exact, and one group's
     * values may be negative.
     */
    record StatisticsAre(long itemCount, long sizeBytes) implements ReadReply {
        /** The statistics of an empty table. */
        public static final StatisticsAre NONE = new StatisticsAre(0, 0);

        /** Returns the sum of both. */
        public StatisticsAre plus(StatisticsAre other) {
            return new StatisticsAre(itemCount + other.itemCount, sizeBytes + other.sizeBytes);
        }

        /**
         * Clamps the values to zero for display. Even a sum may be negative, because the groups are queried at
         * different times.
         */
        public StatisticsAre clampedToZero() {
            return new StatisticsAre(Math.max(0, itemCount), Math.max(0, sizeBytes));
        }
    }

    /** The table has been dropped. */
    record NoSuchTable() implements ReadReply {}

    /**
     * The group has been split and no longer owns everything that was requested.
     *
     * @param group the group that received the first moved hash, and may have been split again since
     */
    record Moved(int group) implements ReadReply {}

    /**
     * The result of {@link Read.GetTime}, read at one point in time.
     *
     * @param index the index of the last applied entry
     * @param millis the group time, epoch milliseconds; 0 if it is not set
     * @param prepared the transactions that are not finished in this group
     */
    record TimeIs(long index, long millis, List<UUID> prepared) implements ReadReply {}

    /**
     * The result of {@link Read.GetVersions}.
     *
     * @param versions the versions for a prefix of the requested positions, in order and at least one; null for an
     *     unknown item
     * @param locked whether a transaction has locked each item, in the same order
     */
    record VersionsAre(List<RegionalItem> versions, List<Boolean> locked) implements ReadReply {}

    /**
     * The result of {@link Read.GetPlaces}.
     *
     * @param lastPlace the last position if there may be more; null if nothing follows in this group
     */
    record PlacesAre(List<StampedPlace> places, Bytes lastPlace) implements ReadReply {}

    /**
     * A position (hash and key) in a table, with its version timestamp.
     *
     * @param deletedMillis the time when the item was deleted here, epoch milliseconds by this pool's clock; 0 if the
     *     item exists
     * @param digest the digest of the item, see {@link ContentDigest}
     */
    record StampedPlace(Bytes place, VersionTimestamp stamp, long deletedMillis, long digest) {}

    /** See {@link Read.GetArchives}. */
    record ArchivesAre(List<ArchiveProgress> archives) implements ReadReply {
        /** Returns the progress of the named archive, or null if none has been recorded yet. */
        public ArchiveProgress find(String archive) {
            return archives.stream()
                    .filter(progress -> progress.archive().equals(archive))
                    .findFirst()
                    .orElse(null);
        }
    }

    /** The last checkpoint of a migration. */
    record MigrationCheckpointIs(MigrationCheckpoint checkpoint) implements ReadReply {}

    /**
     * A group's part of a migrating table.
     *
     * @param gate null if the group has none
     * @param hasLocks whether a prepared transaction may still change items
     * @param isDelivered whether the requested capture exists and has no undelivered change
     */
    record MigrationStateIs(MigrationGate gate, boolean hasItems, boolean hasLocks, boolean isDelivered)
            implements ReadReply {}
}
