package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.PrefetchedItems;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;
import java.util.function.Consumer;

/**
 * An item or index entry that a command will probably read when it is applied. A wrong prediction costs only time.
 *
 * @param indexes null unless the size of the item's collection is read too
 */
public record ExpectedRead(ItemKey key, LocalIndexes indexes) {
    /** Reports the reads of a command. The end of a transaction has none, because its preparation has made them. */
    public static void forEach(Command command, Consumer<ExpectedRead> reads) {
        switch (command) {
            case Command.OfItem action ->
                reads.accept(
                        new ExpectedRead(action.write().key(), action.write().indexes()));
            case Command.WriteItems batch -> batch.writes().forEach(write -> forEach(write, reads));
            case Command.BulkPutItems puts -> puts.writes().forEach(write -> forEach(write, reads));
            case Command.RepairItems repair -> repair.writes().forEach(write -> forEach(write, reads));
            case Command.PrepareTransaction prepare -> prepare.actions().forEach(action -> forEach(action, reads));
            case Command.CommitTransaction commit -> commit.actions().forEach(action -> forEach(action, reads));
            case Command.ChangeIndex(var index, var source, var upTo, var changes) ->
                changes.forEach(entry -> reads.accept(of(index, entry.hash(), entry.key(), null)));
            case Command.LoadItems(var table, var items, var indexes) ->
                items.forEach(item -> reads.accept(of(table, item.hash(), item.key(), indexes)));
            case Command.MigrateItems(var table, var epoch, var items, var indexes) ->
                items.forEach(item -> reads.accept(of(table, item.hash(), item.key(), indexes)));
            case Command.ReplicateItems(var table, var items, var indexes) ->
                items.forEach(item ->
                        reads.accept(of(table, item.hash(), item.version().key(), indexes)));
            case Command.DeleteExpired sweep -> forEachAt(sweep.table(), sweep.positions(), sweep.indexes(), reads);
            case Command.IndexExpiries page -> forEachAt(page.table(), page.positions(), null, reads);
            case Command.RecordItems page -> forEachAt(page.table(), page.places(), null, reads);
            case Command.RepeatItems page -> forEachAt(page.table(), page.places(), null, reads);
            case Command.ForgetStamps page -> forEachAt(page.table(), page.places(), null, reads);
            default -> {}
        }
    }

    private static void forEachAt(
            int table, List<Bytes> positions, LocalIndexes indexes, Consumer<ExpectedRead> reads) {
        positions.forEach(position -> reads.accept(new ExpectedRead(ItemKey.at(table, position), indexes)));
    }

    private static ExpectedRead of(int table, int hash, Bytes key, LocalIndexes indexes) {
        return new ExpectedRead(new ItemKey(table, hash, key), indexes);
    }

    /** Loads the item and the records that accompany it. Blocks on the disk. */
    public void load(Store store, int group, PrefetchedItems items) {
        loadFrom(key.table(), items);
        TableStatistics statistics = TableStatistics.of(store, group, key.table());
        if (statistics.stamping() != null) {
            loadFrom(statistics.stamping().number(), items);
        }
        if (statistics.gate() != null) {
            loadFrom(statistics.gate().versionsNumber(), items);
        }
        if (indexes != null) {
            store.load(Family.STATISTICS, IndexTransition.collectionKey(group, key, indexes));
        }
    }

    private void loadFrom(int table, PrefetchedItems items) {
        items.load(StoreLayout.item(table, key.hash(), key.key()));
    }
}
