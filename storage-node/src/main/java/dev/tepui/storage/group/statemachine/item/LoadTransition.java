package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.RequiredHashes;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/** Stores the initial items of a table, or the initial entries of a global index. */
public record LoadTransition(Shard shard, ChangeTransition changes, ExpiryTransition expiries) {

    public static LoadedRanges loaded(PointView view, int group, int number) {
        byte[] value = view.get(Family.CHANGES, StoreLayout.loadedRanges(group, number));
        return value == null ? LoadedRanges.NONE : LoadedRanges.get(new BinaryReader(value));
    }

    static void drop(int group, int number, ApplyContext step) {
        byte[] key = StoreLayout.loadedRanges(group, number);
        if (step.before().get(Family.CHANGES, key) != null) {
            step.writes().delete(Family.CHANGES, key);
        }
    }

    /** Reads no item, because a replay can find those of this run and of later ones in the store. */
    Reply load(Command.LoadRun run, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), run.number());
        if (statistics.lacksItems()) {
            return new Reply.NoSuchTable();
        }
        if (!RequiredHashes.of(run).allMatch(shard::owns)) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.VALIDATION, "group " + shard.group() + " does not own the run");
        }
        LoadedRanges loaded = loaded(step.before(), shard.group(), run.number());
        // A table's captures, and the sources of an index, have the same key.
        if (step.before().get(Family.CHANGES, StoreLayout.captures(shard.group(), run.number())) != null
                || !statistics.split() && statistics.items() != loaded.items()) {
            return new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "the group has other items than runs");
        }
        step.before().retain(run.items().array().length);
        List<SortedItem> items = SortedItem.unpack(run.items().array());
        items.removeIf(item -> loaded.contains(item.position()));
        long bytes = 0;
        for (SortedItem item : items) {
            step.writes().put(Family.ITEMS, item.key().array(), item.value().array());
            bytes += ItemCodec.sizeBytes(item.value().array());
        }
        if (run.indexes() != null || statistics.expiresBy() != null) {
            indexAll(items, run.indexes(), statistics, step);
        }
        LoadedRanges after =
                loaded.plus(new LoadedRanges(List.of(run.range()), items.size(), run.sortedPercent(), step.atMillis()));
        step.writes()
                .put(
                        Family.CHANGES,
                        StoreLayout.loadedRanges(shard.group(), run.number()),
                        after.put(new BinaryWriter(64)).toByteArray());
        step.writes()
                .put(
                        Family.STATISTICS,
                        StoreLayout.statistics(shard.group(), run.number()),
                        statistics.plus(items.size(), bytes).encode());
        return new Reply.Done();
    }

    private void indexAll(
            List<SortedItem> items, LocalIndexes indexesOrNull, TableStatistics statistics, ApplyContext step) {
        Overlay now = new Overlay(step.before());
        for (SortedItem item : items) {
            ItemKey key = ItemKey.at(item.number(), item.position());
            index(
                    new ItemWrite(key, null, ItemWrite.Returns.NOTHING, indexesOrNull),
                    statistics,
                    ItemVersion.NONE,
                    ItemVersion.of(item.value().array()),
                    now);
        }
        step.writes().addAll(now.toBatch());
    }

    Reply load(Command.LoadItems load, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), load.table());
        if (statistics.dropped()) {
            return new Reply.NoSuchTable();
        }
        if (changes.captures(step.before(), load.table()).version() > 0) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.RESOURCE_IN_USE, "the table already accepts writes from clients");
        }
        Overlay now = new Overlay(step.before());
        long items = 0;
        long bytes = 0;
        for (Command.LoadedItem loaded : load.items()) {
            ItemKey key = new ItemKey(load.table(), loaded.hash(), loaded.key());
            if (!shard.owns(key)) {
                return new Reply.Rejected(
                        Reply.Rejected.Kind.VALIDATION, "group " + shard.group() + " does not own hash " + key.hash());
            }
            byte[] diskKey = StoreLayout.item(key.table(), key.hash(), key.key());
            ItemVersion old = ItemVersion.of(now.get(Family.ITEMS, diskKey));
            ItemVersion item = ItemVersion.of(loaded.item().array());
            if (old.isStoredAs(item)) {
                continue;
            }
            index(new ItemWrite(key, null, ItemWrite.Returns.NOTHING, load.indexes()), statistics, old, item, now);
            now.put(Family.ITEMS, diskKey, item.bytes());
            items += item.count() - old.count();
            bytes += item.sizeBytes() - old.sizeBytes();
        }
        if (items != 0 || bytes != 0) {
            byte[] after = statistics.plus(items, bytes).encode();
            now.put(Family.STATISTICS, StoreLayout.statistics(shard.group(), load.table()), after);
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Done();
    }

    /** The item collection size limit is not enforced, because the collections had this size in the source. */
    private void index(ItemWrite write, TableStatistics statistics, ItemVersion old, ItemVersion item, Overlay now) {
        ApplyContext step = new ApplyContext(0, 0, now, new WriteBatch());
        if (write.indexes() != null) {
            new IndexTransition(shard, write, now, old, item).save(step.writes());
        }
        expiries.record(step, statistics.expiresBy(), write.key(), old, item);
        now.add(step.writes());
    }
}
