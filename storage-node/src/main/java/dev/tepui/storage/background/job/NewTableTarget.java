package dev.tepui.storage.background.job;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Receives a table's initial items before clients may use it. An item may be loaded repeatedly. Of different items with
 * the same key, an arbitrary one wins.
 */
public record NewTableTarget(Groups groups, int table, LocalIndexes indexes)
        implements ItemLoader.Target<Command.LoadedItem> {
    /** The heap of the objects around an item, which for a tiny item is ten times its bytes. */
    private static final int ITEM_OVERHEAD_BYTES = 100;

    /** Returns a loader for a table that is {@code LOADING}. */
    public static ItemLoader<Command.LoadedItem> loader(Groups groups, BackgroundRunner runner, Table table) {
        NewTableTarget target = new NewTableTarget(groups, table.number(), LocalIndexes.of(table, Long.MAX_VALUE));
        return new ItemLoader<>(runner, Work.LOAD, new LoadWindow(), target);
    }

    /** Returns an item for the loader, given its key in this table and its value encoding. */
    public static Command.LoadedItem item(KeyCodec.Key key, Bytes item) {
        return new Command.LoadedItem(key.hash(), key.bytes(), item);
    }

    @Override
    public int groupCount() {
        return groups.count();
    }

    @Override
    public int groupOf(Command.LoadedItem item) {
        return groups.groupOf(item.hash());
    }

    @Override
    public int bytesOf(Command.LoadedItem item) {
        return item.key().array().length + item.item().array().length + ITEM_OVERHEAD_BYTES;
    }

    @Override
    public CompletionStage<Supplier<List<Command.LoadedItem>>> send(int group, List<Command.LoadedItem> items) {
        return groups.write(group, new Command.LoadItems(table, items, indexes))
                .thenApply(reply -> () -> switch (reply) {
                    case Reply.Done done -> List.of();
                    case Reply.Moved moved -> items;
                    case Reply.NoSuchTable gone ->
                        throw new JobFailedException("TableNotFound", "The table has been deleted.", null);
                    default -> throw new IllegalStateException("a group rejected the items: " + reply);
                });
    }
}
