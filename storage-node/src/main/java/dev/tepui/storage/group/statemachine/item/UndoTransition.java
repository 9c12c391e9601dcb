package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/**
 * Applies a data group's commands for an undo. While an undo runs, the group marks each item of the table that is
 * written, so a repair can check atomically that it overwrites no later write. Comparing values would miss an item that
 * was changed and changed back.
 *
 * <pre>
 * group 4 · 'u' · table 4                       | version 01 · the latest undo varint · its recovery point varint
 * group 4 · 'u' · table 4 · 'r' · hash 2 · key  | empty: the undo has repaired the item
 * group 4 · 'u' · table 4 · 'w' · hash 2 · key  | empty: the item has been written
 * </pre>
 */
public record UndoTransition(int group) {
    private static final int VERSION = 1;
    private static final int KEY_KIND = 'u';
    private static final int REPAIRED = 'r';
    private static final int WRITTEN = 'w';
    private static final byte[] NOTHING = new byte[0];

    /** The size of the replaced items at which an entry ends early, because they are copied into change records. */
    private static final int OLD_ITEMS_MAX_BYTES = 1 << 20;

    private static final Reply ENDED = new Reply.Rejected(Reply.Rejected.Kind.RESOURCE_IN_USE, "The undo has ended");

    /** The latest undo of a table. {@code fromMillis} is as in {@link Reply.WatchedFrom}, or 0 if it has ended. */
    private record Watch(long undo, long fromMillis) {
        boolean isOpenFor(long number) {
            return undo == number && fromMillis > 0;
        }
    }

    /** Applies a command, and calls {@code write} for each item that is to be repaired. */
    public Reply apply(
            Command.OfUndo command, ApplyContext step, BiFunction<Command.OfItem, ApplyContext, Reply> write) {
        TableStatistics statistics = TableStatistics.of(step.before(), group, command.table());
        if (statistics.lacksItems()) {
            return new Reply.NoSuchTable();
        }
        Watch watch = watchOf(command.table(), step.before());
        return switch (command) {
            case Command.WatchWrites(var table, var undo)
            when undo > watch.undo() -> {
                long nextSecond = GroupTime.nextSecond(new GroupTime(group).of(step.before()));
                replace(table, statistics, new Watch(undo, nextSecond), step);
                yield new Reply.WatchedFrom(nextSecond);
            }
            case Command.WatchWrites again ->
                watch.isOpenFor(again.undo()) ? new Reply.WatchedFrom(watch.fromMillis()) : ENDED;
            case Command.RepairItems repair ->
                watch.isOpenFor(repair.undo()) ? repair(repair.writes(), step, write) : ENDED;
            case Command.EndUndo(var table, var undo) -> {
                if (undo >= watch.undo()) {
                    replace(table, statistics, new Watch(undo, 0), step);
                }
                yield new Reply.Done();
            }
        };
    }

    private Reply repair(
            List<Command.OfItem> writes, ApplyContext step, BiFunction<Command.OfItem, ApplyContext, Reply> write) {
        AtomicLong oldBytes = new AtomicLong();
        return ItemTransition.writeAll(writes, step, (repair, one) -> {
            ItemKey key = repair.write().key();
            if (one.before().get(Family.TRANSACTIONS, mark(key, REPAIRED)) != null) {
                return new Reply.Done();
            }
            if (one.before().get(Family.TRANSACTIONS, mark(key, WRITTEN)) != null) {
                return new Reply.ConditionFailed(null);
            }
            Reply reply =
                    oldBytes.get() < OLD_ITEMS_MAX_BYTES ? write.apply(repair, one) : new Reply.TransactionConflict();
            if (!(reply instanceof Reply.Written written)) {
                return reply;
            }
            oldBytes.addAndGet(written.footprint().oldBytes());
            one.writes().put(Family.TRANSACTIONS, mark(key, REPAIRED), NOTHING);
            return new Reply.Done();
        });
    }

    void markWritten(ItemKey key, WriteBatch writes) {
        writes.put(Family.TRANSACTIONS, mark(key, WRITTEN), NOTHING);
    }

    /** Deletes the records of a table. A range tombstone slows down later reads, so most tables get none. */
    void drop(int table, ApplyContext step) {
        if (step.before().get(Family.TRANSACTIONS, keyOf(table)) != null) {
            step.writes().deleteRange(Family.TRANSACTIONS, keyOf(table), keyOf(table + 1));
        }
    }

    private void replace(int table, TableStatistics statistics, Watch watch, ApplyContext step) {
        if (statistics.marksWrites()) {
            drop(table, step);
        }
        BinaryWriter value =
                new BinaryWriter(20).putByte(VERSION).putVarint(watch.undo()).putVarint(watch.fromMillis());
        step.writes().put(Family.TRANSACTIONS, keyOf(table), value.toByteArray());
        step.writes()
                .put(
                        Family.STATISTICS,
                        StoreLayout.statistics(group, table),
                        statistics.withMarksWrites(watch.fromMillis() > 0).encode());
    }

    private Watch watchOf(int table, PointView view) {
        byte[] value = view.get(Family.TRANSACTIONS, keyOf(table));
        if (value == null) {
            return new Watch(0, 0);
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("undo of unknown version " + version);
        }
        return new Watch(in.getVarint(), in.getVarint());
    }

    private byte[] keyOf(int table) {
        return new BinaryWriter(9).putInt(group).putByte(KEY_KIND).putInt(table).toByteArray();
    }

    private byte[] mark(ItemKey key, int kind) {
        byte[] bytes = key.key().array();
        return new BinaryWriter(bytes.length + 12)
                .putRaw(keyOf(key.table()))
                .putByte(kind)
                .putShort(key.hash())
                .putRaw(bytes)
                .toByteArray();
    }
}
