package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes how an item change affects the table's local secondary indexes and the item collection. Index entries are
 * stored like items of a table with the index's number, in the same group and write batch as the item, so an index
 * never lags.
 */
final class IndexTransition {
    /**
     * A change of one index. {@code before} or {@code after} is null when the index has no entry for that version of
     * the item.
     */
    private record Change(int number, IndexEntry before, IndexEntry after) {
        long growthBytes() {
            return IndexEntry.sizeBytes(after) - IndexEntry.sizeBytes(before);
        }

        int units() {
            return Math.toIntExact(IndexEntry.writeUnits(before, after, IndexEntry.LOCAL_OVERHEAD_BYTES));
        }
    }

    private final Shard shard;
    private final ItemWrite write;
    private final PointView view;
    private final List<Change> changes = new ArrayList<>();
    private final byte[] collectionKey;
    private final ItemCollection collection;
    private final long growthBytes;

    /** Computes the effects of changing an item from {@code old} to {@code item}. The write must have local indexes. */
    IndexTransition(Shard shard, ItemWrite write, PointView view, ItemVersion old, ItemVersion item) {
        this.shard = shard;
        this.write = write;
        this.view = view;
        LocalIndexes indexes = write.indexes();
        ItemKey key = write.key();
        long growth = item.sizeBytes() - old.sizeBytes();
        for (int i = 0; i < indexes.indexes().size(); i++) {
            IndexSchema schema = indexes.schema(i);
            KeyCodec codec = KeyCodec.ofItemCollection(key.hash(), schema);
            Change change =
                    new Change(schema.number(), IndexEntry.of(schema, codec, old), IndexEntry.of(schema, codec, item));
            growth += change.growthBytes();
            changes.add(change);
        }
        growthBytes = growth;
        collectionKey = collectionKey(shard.group(), key, indexes);
        collection = ItemCollection.decode(view.get(Family.STATISTICS, collectionKey));
    }

    /** Returns the key of the size of an item's collection. */
    static byte[] collectionKey(int group, ItemKey key, LocalIndexes indexes) {
        Bytes partition =
                KeyCodec.ofItemCollection(key.hash(), indexes.schema(0)).partitionOf(key.key());
        return StoreLayout.itemCollection(group, key.table(), key.hash(), partition);
    }

    /**
     * Returns whether the item collection would grow beyond its limit. A write that does not grow it is always allowed.
     */
    boolean exceedsLimit() {
        return growthBytes > 0
                && collection.bytes() + growthBytes > write.indexes().collectionMaxBytes();
    }

    /** Size of the item collection after the write. */
    long collectionBytes() {
        return collection.bytes() + growthBytes;
    }

    /** Write units of each index, in order. */
    List<Integer> units() {
        return changes.stream().map(Change::units).toList();
    }

    /** Adds all changes to a batch. */
    void save(WriteBatch writes) {
        changes.forEach(change -> save(change, writes));
        if (growthBytes == 0) {
            return;
        }
        ItemCollection after = new ItemCollection(collectionBytes());
        if (after.bytes() == 0) {
            writes.delete(Family.STATISTICS, collectionKey);
        } else {
            writes.put(Family.STATISTICS, collectionKey, after.encode());
        }
    }

    private void save(Change change, WriteBatch writes) {
        IndexEntry before = change.before();
        IndexEntry after = change.after();
        boolean sameKey = before != null && after != null && before.key().equals(after.key());
        if (before != null && !sameKey) {
            writes.delete(Family.ITEMS, diskKey(change.number(), before));
        }
        if (after != null && !(sameKey && before.projected().isStoredAs(after.projected()))) {
            writes.put(
                    Family.ITEMS,
                    diskKey(change.number(), after),
                    after.projected().bytes());
        }
        int added = (after == null ? 0 : 1) - (before == null ? 0 : 1);
        if (added != 0 || change.growthBytes() != 0) {
            TableStatistics statistics = TableStatistics.of(view, shard.group(), change.number());
            writes.put(
                    Family.STATISTICS,
                    StoreLayout.statistics(shard.group(), change.number()),
                    statistics.plus(added, change.growthBytes()).encode());
        }
    }

    private static byte[] diskKey(int number, IndexEntry entry) {
        return StoreLayout.item(number, entry.key().hash(), entry.key().bytes());
    }
}
