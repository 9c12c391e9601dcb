package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ExpiryCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.table.ExpiryState;

/**
 * Splits one group's state into two. Items stay in place, because their keys contain no group. The new group gets,
 * under its own keys, what it needs to continue seamlessly: request outcomes, the group's time, the change consumers
 * and the progress of archives and indexes, transaction tokens and decisions, item collections, and its share of the
 * tables' statistics. The changes themselves stay with the parent, see {@link HashOwnership#begin}.
 *
 * <p>{@link SplitCopy} writes the potentially large data first. One batch writes the rest, and so performs the split.
 */
final class GroupSplitter {
    private final ReadView before;
    private final HashOwnership parent;
    private final Split split;
    private final WriteBatch writes = new WriteBatch();

    private GroupSplitter(ReadView before, HashOwnership parent, Split split) {
        this.before = before;
        this.parent = parent;
        this.split = split;
    }

    /**
     * Splits a group in a store that holds its state up to the preceding entry, and a finished {@link SplitCopy}.
     *
     * @param position the position of the split entry
     */
    static void perform(Store store, HashOwnership parent, Split split, Position position, PendingBootstrap bootstrap) {
        GroupSplitter splitter = new GroupSplitter(store, parent, split);
        splitter.copyChangeLog();
        splitter.splitStatistics();
        splitter.splitExpiries();
        splitter.copyComparison();
        splitter.finish(position, bootstrap);
        store.write(splitter.writes);
    }

    private void finish(Position position, PendingBootstrap bootstrap) {
        parent.without(split).save(writes);
        parent.child(split).save(writes);
        writes.put(Family.META, StoreLayout.applied(split.parent()), AppliedPosition.encode(position));
        writes.put(Family.META, StoreLayout.applied(split.child()), AppliedPosition.encode(bootstrap.position()));
        bootstrap.save(writes);
    }

    private void put(Family family, byte[] key, byte[] value) {
        writes.put(family, StoreLayout.transposed(key, split.parent(), split.child()), value);
    }

    /** The new group's replicas have been verified exactly as far as the parent's. */
    private void copyComparison() {
        byte[] key = StoreLayout.comparison(split.parent());
        byte[] state = before.get(Family.CATALOGUE, key);
        if (state != null) {
            put(Family.CATALOGUE, key, state);
        }
    }

    /** Copies everything except the change records, of which there may be very many. */
    private void copyChangeLog() {
        byte[] from = StoreLayout.groupFrom(split.parent());
        while (from != null) {
            from = copyChangeLog(from);
        }
    }

    /** Copies up to the next table's change records and returns the key after them; null if there are no more. */
    private byte[] copyChangeLog(byte[] from) {
        try (Cursor cursor = before.scan(Family.CHANGES, from, StoreLayout.groupTo(split.parent()), true)) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                int table = StoreLayout.tableOfChange(key);
                if (table >= 0) {
                    return StoreLayout.changesEnd(split.parent(), table);
                }
                put(Family.CHANGES, key, cursor.value());
            }
        }
        return null;
    }

    /** Returns the first table with data in a family from a key on; 0 if there is none. */
    private int tableFrom(Family family, byte[] from) {
        try (Cursor cursor = before.scan(family, from, StoreLayout.groupTo(split.parent()), true)) {
            return cursor.next() ? new BinaryReader(cursor.key(), Integer.BYTES).getInt() : 0;
        }
    }

    private void splitStatistics() {
        int group = split.parent();
        int table = tableFrom(Family.STATISTICS, StoreLayout.statistics(group, 0));
        while (table > 0) {
            byte[] key = StoreLayout.statistics(group, table);
            TableStatistics whole = TableStatistics.of(before, group, table);
            TableStatistics upper = whole.share(
                    parent.shard().lastHash() + 1 - split.firstHash(),
                    parent.shard().lastHash() + 1 - parent.shard().firstHash());
            put(Family.STATISTICS, key, upper.encode());
            if (upper != whole) {
                writes.put(Family.STATISTICS, key, whole.without(upper).encode());
            }
            byte[] next = StoreLayout.statistics(group, table + 1);
            byte[] collections = StoreLayout.itemCollectionsFrom(group, table, split.firstHash());
            if (tableFrom(Family.STATISTICS, collections) == table) {
                writes.deleteRange(Family.STATISTICS, collections, next);
            }
            table = tableFrom(Family.STATISTICS, next);
        }
    }

    /** The expiry index is not ordered by group, so both groups rebuild theirs. */
    private void splitExpiries() {
        int group = split.parent();
        int table = tableFrom(Family.EXPIRY, StoreLayout.expiryState(group, 0));
        while (table > 0) {
            byte[] key = StoreLayout.expiryState(group, table);
            ExpiryState state = ExpiryCodec.decode(before.get(Family.EXPIRY, key));
            put(Family.EXPIRY, key, ExpiryCodec.encode(state.ofNewGroup()));
            if (state.attribute() != null) {
                writes.deleteRange(
                        Family.EXPIRY,
                        StoreLayout.expiriesFrom(group, table, 0),
                        StoreLayout.expiriesEnd(group, table));
                writes.put(Family.EXPIRY, key, ExpiryCodec.encode(state.reindexed()));
            }
            table = tableFrom(Family.EXPIRY, StoreLayout.expiriesEnd(group, table));
        }
    }
}
