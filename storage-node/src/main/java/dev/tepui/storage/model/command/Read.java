package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import java.util.List;

/** A read request that one replication group serves. */
public sealed interface Read {
    /** Reads one item. */
    record GetItem(ItemKey key) implements Read {}

    /**
     * Reads a range of one table's items in key order.
     *
     * @param from the first key, inclusive: the bytes after the table's prefix (hash and key)
     * @param to the last key, exclusive; null for the end of the table
     * @param maxItems the maximum number of items, at least 1
     * @param maxBytes the read stops after the item with which the total size (by DynamoDB's size rules) reaches this
     */
    record GetRange(int table, Bytes from, Bytes to, Direction direction, int maxItems, int maxBytes) implements Read {}

    /** A range for an archive. Unlike {@link GetRange}, it also reads a sealed table. From pool version 10. */
    record CopyRange(GetRange range) implements Read {}

    /** The order of a range. */
    enum Direction {
        /** Ascending. */
        FORWARD,
        /** Descending. */
        BACKWARD
    }

    /**
     * Reads a table's change log in order.
     *
     * @param after the position after which to start
     * @param maxChanges the maximum number of changes, at least 1
     * @param maxBytes the read stops after the change with which the images reach this size
     */
    record GetChanges(int table, Position after, int maxChanges, int maxBytes) implements Read {}

    /** Reads the captures of a table. */
    record GetCaptures(int table) implements Read {}

    /**
     * Lists the expired items of a table.
     *
     * @param fromSeconds items that expired before this time are omitted, epoch seconds; 0 for all
     * @param nowSeconds the current time, epoch seconds
     * @param maxItems the maximum number of items, possibly 0
     */
    record GetExpired(int table, long fromSeconds, long nowSeconds, int maxItems) implements Read {}

    /**
     * Reads several distinct items at one point in time.
     *
     * @param keys the keys, all in this group
     */
    record GetItems(List<ItemKey> keys) implements Read {}

    /**
     * Checks which of several items are unchanged and not locked by a transaction.
     *
     * @param sinceIndex the log index since which they must be unchanged
     */
    record GetUnchanged(List<ItemKey> keys, long sinceIndex) implements Read {}

    /**
     * Performs a dry run of {@link Command.CommitTransaction} at the coordinator, which changes nothing.
     *
     * @param actions the actions, as in that command
     */
    record TryTransaction(Transaction transaction, List<Command.OfItem> actions) implements Read {}

    /**
     * Reads the use of a token, if it has been claimed in this group, for a transaction that is about to use it.
     * Otherwise returns the coordinators of other recent attempts with it.
     *
     * @param coordinator the group that would commit the transaction
     */
    record TryToken(Transaction.Token token, int coordinator) implements Read {}

    /**
     * Lists the transactions that this group has prepared, and those that it has committed as coordinator and that may
     * not be finished everywhere.
     *
     * @param most the maximum number of each, at least 1
     */
    record GetTransactions(int most) implements Read {}

    /** Reads the number and size of a table's items in this group. */
    record GetStatistics(int table) implements Read {}

    /**
     * Like {@link GetStatistics}, but the size includes the changes that the table's streams and sinks retain on the
     * replica's disk. From pool version 15.
     */
    record GetChargedBytes(int table) implements Read {}

    /** The table numbers and splits that a group knows: {@code ReadReply.InventoryIs}. From pool version 10. */
    record GetInventory() implements Read {}

    /**
     * Reads the group time, see {@link Command.MarkTime}, and the group's prepared transactions.
     *
     * @param preparedMax the maximum number of transactions
     */
    record GetTime(int preparedMax) implements Read {}

    /**
     * Reads the current versions of items, for replication to other regions.
     *
     * @param places the items' positions (hash and key)
     * @param maxBytes the read stops after the item with which the total size reaches this
     */
    record GetVersions(int table, List<Bytes> places, int maxBytes) implements Read {}

    /**
     * Lists the positions of a table's items and tombstones, in order.
     *
     * @param after the position (hash and key) after which to start; empty for the first page
     * @param maxPlaces the maximum number of positions, at least 1
     */
    record GetPlaces(int table, Bytes after, int maxPlaces) implements Read {}

    /**
     * Like {@link GetPlaces}, but also returns the digests of the items. From pool version 10.
     *
     * @param maxBytes the read stops after the item with which the total size reaches this
     */
    record GetPlacesWithDigests(int table, Bytes after, int maxPlaces, int maxBytes) implements Read {}

    /**
     * Reads the version timestamps and digests at the given positions. Returns {@link ReadReply.PlacesAre} without the
     * unknown positions. From pool version 10.
     */
    record GetDigests(int table, List<Bytes> places) implements Read {}

    /**
     * Searches a vector index for the entries nearest to a query vector.
     *
     * @param schema the schema of the vector index
     * @param from the first position, inclusive, as in {@link GetRange}; the range covers one partition or the whole
     *     group
     * @param to the last position, exclusive; null for the end
     * @param vector the query vector in the index's format, see {@code VectorKey.floatsOf}
     * @param topK the maximum number of results, at least 1
     * @param condition the filter for entries; null for all
     */
    record SearchVectors(IndexSchema schema, Bytes from, Bytes to, Bytes vector, int topK, Condition condition)
            implements Read {}

    /** Reads what sorted runs have loaded into a table or index. From pool version 16. */
    record GetLoaded(int number) implements Read {}

    /** Reads a table's archiving progress. */
    record GetArchives(int table) implements Read {}

    /** A read for a live migration. From pool version 12. */
    sealed interface OfMigration extends Read {}

    /** Reads a migration's checkpoint from the catalogue's group, with or without the runner's position. */
    record GetMigrationCheckpoint(int table, boolean withPosition) implements OfMigration {}

    /**
     * Reads what a data group knows about a migrating table.
     *
     * @param capture the capture whose delivery is reported, or null
     */
    record GetMigrationState(int table, String capture) implements OfMigration {}

    /**
     * Lists the items that have been written since a table's cutover, in a range of one group. Returns a
     * {@code ReadReply.Page} of their positions. From pool version 13.
     */
    record GetMarkedItems(int table, Bytes from, Bytes to) implements OfMigration {}
}
