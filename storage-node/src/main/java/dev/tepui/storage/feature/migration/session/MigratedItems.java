package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.MigrationCommands.MigratedItem;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Batches;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.KeyRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Routes a {@link MigrationSession}'s reads and writes of items to the groups that own them, and follows splits. */
final class MigratedItems {

    /** The limits of a log entry and of a page, so that neither delays the group's other requests for long. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final int ENTRY_ITEMS_MAX = 1_000;

    /** As in a transaction, because the sizes of the items are unknown beforehand. */
    private static final int READ_ITEMS_MAX = 100;

    private final Groups groups;
    private final Table table;
    private final KeyCodec codec;

    /** Without a limit for item collections: an item that the source has accepted is never rejected here. */
    private final LocalIndexes indexes;

    MigratedItems(Groups groups, Table table) {
        this.groups = groups;
        this.table = table;
        this.codec = KeyCodec.of(table);
        this.indexes = LocalIndexes.of(table, Long.MAX_VALUE);
    }

    CompletionStage<Integer> write(List<MigrationWrite> writes) {
        return route(writes.stream().map(this::encode).toList());
    }

    private MigratedItem encode(MigrationWrite write) {
        if (write.sequence() < 0) {
            throw new IllegalArgumentException("a sequence is negative: " + write.sequence());
        }
        KeyCodec.Key key = keyOf(write.item());
        byte[] item = write.isDeletion() ? null : ItemCodec.encode(write.item(), ItemRules.SERVICE);
        if (item != null && ItemCodec.sizeBytes(item) > ItemSize.ITEM_MAX_BYTES) {
            throw new IllegalArgumentException(ItemSize.TOO_LARGE);
        }
        return new MigratedItem(key.hash(), key.bytes(), item == null ? null : new Bytes(item), write.sequence());
    }

    private KeyCodec.Key keyOf(Item item) {
        try {
            KeyRules.checkItem(table.definition(), item.attributes());
        } catch (ApiError rejected) {
            throw new IllegalArgumentException(rejected.getMessage(), rejected);
        }
        return codec.encode(item.attributes());
    }

    private CompletionStage<Integer> route(List<MigratedItem> items) {
        GroupLayout layout = groups.layout();
        Map<Integer, List<MigratedItem>> byGroup =
                items.stream().collect(Collectors.groupingBy(item -> layout.groupOf(item.hash())));
        CompletionStage<Integer> taken = CompletableFuture.completedFuture(0);
        for (Map.Entry<Integer, List<MigratedItem>> part : byGroup.entrySet()) {
            for (List<MigratedItem> entry : entries(part.getValue())) {
                taken = taken.thenCombine(submit(layout, part.getKey(), entry), Integer::sum);
            }
        }
        return taken;
    }

    private static List<List<MigratedItem>> entries(List<MigratedItem> items) {
        List<List<MigratedItem>> entries = new ArrayList<>();
        int bytes = 0;
        for (MigratedItem item : items) {
            if (entries.isEmpty()
                    || bytes + item.sizeBytes() > BATCH_BYTES
                    || entries.getLast().size() == ENTRY_ITEMS_MAX) {
                entries.add(new ArrayList<>());
                bytes = 0;
            }
            entries.getLast().add(item);
            bytes += item.sizeBytes();
        }
        return entries;
    }

    private CompletionStage<Integer> submit(GroupLayout layout, int group, List<MigratedItem> items) {
        Command command =
                new Command.MigrateItems(table.number(), table.migration().epoch(), items, indexes);
        return groups.write(group, command).thenCompose(reply -> switch (reply) {
            case Reply.Replicated done
            when done.waiting().size() == items.size() ->
                throw new Groups.UnavailableException("a transaction has locked the items");
            case Reply.Replicated done ->
                route(done.waiting().stream().map(items::get).toList()).thenApply(rest -> rest + done.taken());
            case Reply.Moved moved -> groups.layoutAfter(layout).thenCompose(split -> route(items));
            case Reply.Rejected rejected -> throw new MigrationFencedException(rejected.message());
            case Reply.NoSuchTable gone -> throw deleted();
            default -> throw new IllegalStateException("unexpected reply from a group: " + reply);
        });
    }

    CompletionStage<List<Item>> get(List<Item> keys) {
        List<ItemKey> encoded =
                keys.stream().map(key -> ItemKey.of(table.number(), keyOf(key))).toList();
        Item[] found = new Item[keys.size()];
        return read(encoded, IntStream.range(0, keys.size()).boxed().toList(), found)
                .thenApply(all -> Arrays.asList(found));
    }

    /** Reads the keys with the given indexes into the same elements of {@code found}. */
    private CompletionStage<Void> read(List<ItemKey> keys, List<Integer> indexesOfKeys, Item[] found) {
        GroupLayout layout = groups.layout();
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        indexesOfKeys.stream()
                .collect(Collectors.groupingBy(
                        index -> layout.groupOf(keys.get(index).hash())))
                .forEach((group, all) -> {
                    for (List<Integer> part : Batches.of(all, READ_ITEMS_MAX)) {
                        reads.add(groups.read(
                                        group,
                                        new Read.GetItems(
                                                part.stream().map(keys::get).toList()),
                                        true)
                                .thenCompose(reply -> reply instanceof ReadReply.Moved
                                        ? groups.layoutAfter(layout).thenCompose(split -> read(keys, part, found))
                                        : take(reply, part, found))
                                .toCompletableFuture());
                    }
                });
        return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new));
    }

    private CompletionStage<Void> take(ReadReply reply, List<Integer> part, Item[] found) {
        if (!(reply instanceof ReadReply.ItemsAre are)) {
            throw deleted();
        }
        for (int i = 0; i < part.size(); i++) {
            Bytes item = are.items().get(i);
            found[part.get(i)] = item == null ? null : ItemCodec.decode(item.array());
        }
        return CompletableFuture.completedFuture(null);
    }

    /** {@code fromOrNull} is the first position that has not been read. */
    CompletionStage<MigrationSession.Page> scan(Bytes fromOrNull, int maxItems) {
        return page(
                fromOrNull,
                (from, to) ->
                        new Read.GetRange(table.number(), from, to, Read.Direction.FORWARD, maxItems, BATCH_BYTES),
                item -> ItemCodec.decode(item.array()));
    }

    CompletionStage<MigrationSession.Page> writtenKeys(Bytes fromOrNull) {
        return page(
                fromOrNull,
                (from, to) -> new Read.GetMarkedItems(table.number(), from, to),
                position -> new Item(codec.decode(position)));
    }

    private CompletionStage<MigrationSession.Page> page(
            Bytes fromOrNull, BiFunction<Bytes, Bytes, Read> reads, Function<Bytes, Item> decoder) {
        GroupLayout layout = groups.layout();
        Bytes from = fromOrNull == null ? KeyCodec.hashes(0, 0).from() : fromOrNull;
        int group = layout.groupOf(KeyCodec.Key.at(from).hash());
        int lastHash = layout.lastHash(group);
        Bytes to = KeyCodec.hashes(lastHash, lastHash).to();
        return groups.read(group, reads.apply(from, to), true).thenCompose(reply -> switch (reply) {
            case ReadReply.Page page -> {
                List<Item> items = page.items().stream().map(decoder).toList();
                Bytes nextGroup = lastHash == StoreLayout.HASH_MAX
                        ? null
                        : KeyCodec.hashes(lastHash + 1, lastHash + 1).from();
                yield CompletableFuture.completedFuture(new MigrationSession.Page(
                        items, page.lastKey() == null ? nextGroup : KeyCodec.after(page.lastKey())));
            }
            case ReadReply.Moved moved -> groups.layoutAfter(layout).thenCompose(split -> page(from, reads, decoder));
            default -> throw deleted();
        });
    }

    private MigrationFencedException deleted() {
        return new MigrationFencedException("The table has been deleted: " + table.name());
    }
}
