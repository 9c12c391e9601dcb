package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists the table numbers that a group knows, without the help of the catalogue. */
final class Inventory {
    private Inventory() {}

    static ReadReply of(HashOwnership ownership, ReadView view) {
        int group = ownership.shard().group();
        SortedSet<Integer> stored = new TreeSet<>(GroupRanges.tables(ownership.shard(), view));
        List<Integer> dropped = new ArrayList<>();
        for (int table = nextTable(group, 0, view); table > 0; table = nextTable(group, table, view)) {
            if (TableStatistics.of(view, group, table).lacksItems()) {
                dropped.add(table);
            } else {
                stored.add(table);
            }
        }
        return new ReadReply.InventoryIs(List.copyOf(stored), dropped, ownership.splits());
    }

    /** The next table with statistics; 0 if there is none. */
    private static int nextTable(int group, int after, ReadView view) {
        byte[] from = StoreLayout.statistics(group, after + 1);
        try (Cursor cursor = view.scan(Family.STATISTICS, from, StoreLayout.groupTo(group), true)) {
            return cursor.next() ? new BinaryReader(cursor.key(), Integer.BYTES).getInt() : 0;
        }
    }
}
