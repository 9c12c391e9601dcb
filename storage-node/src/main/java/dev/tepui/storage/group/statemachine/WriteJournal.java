package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers in memory which items a replica has written last, so that caches and followers can ask what has changed. Of
 * older writes it remembers only the tables, so one table's burst does not invalidate the others. Every replica keeps a
 * journal, which lets the caches survive a failover. Thread-safe.
 */
final class WriteJournal {
    static final int WRITES_MAX = 4096;
    static final int TABLES_MAX = 1024;

    private final RecentWrites byItem = new RecentWrites();

    /** A ring of the last writes. */
    private final long[] indexes = new long[WRITES_MAX];

    private final long[] fingerprints = new long[WRITES_MAX];
    private long writes;

    /** By table, the index of its last change that is not in the ring. */
    private final Map<Integer, Long> tables = new HashMap<>();

    /** Nothing is known about the writes up to this index. */
    private long knownAfter;

    /** The same writes as an upper bound for each item, which needs no lock. */
    RecentWrites byItem() {
        return byItem;
    }

    /** Assumes that every item may have been written up to that index. */
    synchronized void reset(long index) {
        byItem.reset(index);
        writes = 0;
        tables.clear();
        knownAfter = index;
    }

    /** Records the store keys that the entries up to an index write, before readers can see them. */
    synchronized void record(Collection<Bytes> keys, long index) {
        for (Bytes key : keys) {
            byItem.record(key, index);
            int slot = (int) (writes++ % WRITES_MAX);
            if (writes > WRITES_MAX) {
                recordTable(WrittenKeys.tableOf(fingerprints[slot]), indexes[slot]);
            }
            indexes[slot] = index;
            fingerprints[slot] = WrittenKeys.fingerprint(key);
        }
    }

    /** Records a command that makes items unreadable without writing their keys. Ignores all others. */
    void record(Command command, long index) {
        if (command instanceof Command.DropTable(var table, var numbers)) {
            recordTables(table, numbers, index);
        } else if (command instanceof Command.SetTableAccess set) {
            recordTables(set.table(), set.numbers(), index);
        } else if (command instanceof Command.SealTable(var table, var numbers)) {
            recordTables(table, numbers, index);
        }
    }

    private synchronized void recordTables(int first, int numbers, long index) {
        for (int table = first; table < first + numbers; table++) {
            recordTable(table, index);
        }
    }

    private void recordTable(int table, long index) {
        tables.merge(table, index, Math::max);
        if (tables.size() > TABLES_MAX) {
            tables.values().forEach(changed -> knownAfter = Math.max(knownAfter, changed));
            tables.clear();
        }
    }

    /** Returns what was written after {@code since}. {@code applied} and {@code owned} must be read before the call. */
    synchronized WrittenKeys since(long since, long applied, Shard owned) {
        if (since < knownAfter || since > applied) {
            return new WrittenKeys(applied, owned.firstHash(), owned.lastHash(), false, List.of(), List.of());
        }
        List<Long> written = new ArrayList<>();
        for (long write = writes - 1; write >= Math.max(0, writes - WRITES_MAX); write--) {
            int slot = (int) (write % WRITES_MAX);
            if (indexes[slot] <= since) {
                break;
            }
            written.add(fingerprints[slot]);
        }
        List<Integer> changed = tables.entrySet().stream()
                .filter(table -> table.getValue() > since)
                .map(Map.Entry::getKey)
                .toList();
        return new WrittenKeys(applied, owned.firstHash(), owned.lastHash(), true, changed, written);
    }
}
