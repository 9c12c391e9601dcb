package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.ArrayList;
import java.util.List;

/**
 * A range of positions in some tables or indexes that a command writes or a read accesses. For writes it may be an
 * overestimate, but never an underestimate.
 *
 * @param from the number of the first table
 * @param to the number of the last table
 */
record PositionRange(int from, int to, KeyCodec.Range positions) {
    private static final KeyCodec.Range ALL = KeyCodec.hashes(0, 0xFFFF);

    /** Every item of every table. */
    static final List<PositionRange> EVERYWHERE = List.of(new PositionRange(0, Integer.MAX_VALUE, ALL));

    private static PositionRange in(int table, KeyCodec.Range positions) {
        return new PositionRange(table, table, positions);
    }

    private static PositionRange at(int table, Bytes position) {
        return in(table, new KeyCodec.Range(position, KeyCodec.after(position)));
    }

    /** Returns whether the ranges overlap. */
    boolean overlaps(PositionRange other) {
        return from <= other.to
                && other.from <= to
                && positions.from().compareTo(other.positions.to()) < 0
                && other.positions.from().compareTo(positions.to()) < 0;
    }

    /** Returns the range of an eventually consistent item read; null for any other read. */
    static PositionRange readBy(Read read) {
        return switch (read) {
            case Read.GetItem(var key) -> at(key.table(), position(key));
            case Read.GetRange range ->
                in(range.table(), new KeyCodec.Range(range.from(), range.to() == null ? ALL.to() : range.to()));
            case Read.SearchVectors search ->
                in(
                        search.schema().number(),
                        new KeyCodec.Range(search.from(), search.to() == null ? ALL.to() : search.to()));
            default -> null;
        };
    }

    /**
     * Returns the ranges in which a command changes items or index entries. Transaction commands are handled
     * separately, by their actions.
     */
    static List<PositionRange> written(Command command) {
        return switch (command) {
            case Command.OfItem action -> written(List.of(action));
            case Command.WriteItems(var writes) -> written(writes);
            case Command.BulkPutItems puts -> written(puts.writes());
            case Command.RepairItems repair -> written(repair.writes());
            // After the split, these positions may be written without this group's knowledge.
            case Command.SplitGroup(var child, var firstHash, var voters) ->
                List.of(new PositionRange(0, Integer.MAX_VALUE, KeyCodec.hashes(firstHash, 0xFFFF)));
            case Command.DeleteExpired(var table, var now, var positions, var indexes, var maxBytes) -> {
                List<PositionRange> places = new ArrayList<>();
                positions.forEach(position -> {
                    places.add(at(table, position));
                    addEntries(places, KeyCodec.Key.at(position).hash(), indexes);
                });
                yield places;
            }
            case Command.ReplicateItems(var table, var items, var indexes) -> {
                List<PositionRange> places = new ArrayList<>();
                items.forEach(item -> {
                    places.add(at(
                            table, new KeyCodec.Key(item.hash(), item.version().key()).position()));
                    addEntries(places, item.hash(), indexes);
                });
                yield places;
            }
            case Command.MigrateItems(var table, var epoch, var items, var indexes) -> {
                List<PositionRange> places = new ArrayList<>();
                items.forEach(item -> {
                    places.add(at(table, new KeyCodec.Key(item.hash(), item.key()).position()));
                    addEntries(places, item.hash(), indexes);
                });
                yield places;
            }
            case Command.ChangeIndex(var index, var source, var upTo, var changes) ->
                changes.stream()
                        .map(change -> at(index, new KeyCodec.Key(change.hash(), change.key()).position()))
                        .toList();
            case Command.DropTable(var table, var numbers) ->
                List.of(new PositionRange(table, table + numbers - 1, ALL));
            case Command.DropItems(var table, var numbers) ->
                List.of(new PositionRange(table, table + numbers - 1, ALL));
            case Command.SetTableAccess set ->
                List.of(new PositionRange(set.table(), set.table() + set.numbers() - 1, ALL));
            case Command.SealTable(var table, var numbers) ->
                List.of(new PositionRange(table, table + numbers - 1, ALL));
            case Command.LoadItems(var table, var items, var indexes) -> {
                // The table's and indexes' numbers are consecutive, and they are not being read yet.
                int last = indexes == null ? table : indexes.indexes().getLast().number();
                yield List.of(new PositionRange(table, last, ALL));
            }
            case Command.LoadRun run ->
                List.of(new PositionRange(
                        run.number(),
                        run.indexes() == null
                                ? run.number()
                                : run.indexes().indexes().getLast().number(),
                        ALL));
            default -> List.of();
        };
    }

    /** Returns the ranges in which a transaction's actions change items. */
    static List<PositionRange> written(List<Command.OfItem> actions) {
        List<PositionRange> places = new ArrayList<>();
        for (Command.OfItem action : actions) {
            if (!(action instanceof Command.CheckItem)) {
                ItemWrite write = action.write();
                places.add(at(write.key().table(), position(write.key())));
                addEntries(places, write.key().hash(), write.indexes());
            }
        }
        return places;
    }

    /** Local index entries are stored under their item's hash. */
    private static void addEntries(List<PositionRange> places, int hash, LocalIndexes indexes) {
        if (indexes != null) {
            indexes.indexes().forEach(index -> places.add(in(index.number(), KeyCodec.hashes(hash, hash))));
        }
    }

    private static Bytes position(ItemKey key) {
        return new KeyCodec.Key(key.hash(), key.key()).position();
    }
}
