package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.expression.ConditionEvaluator;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.UpdateEvaluator;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Expiry;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Applies a data group's commands for items: put, update, delete, condition check, TTL sweep and table drop. */
public record ItemTransition(Shard shard, ChangeTransition changes, ExpiryTransition expiries, ItemLocks locks) {
    /** Applies a write of one item, unless a transaction has locked it. */
    public Reply write(Command.OfItem command, ApplyContext step) {
        return locks.isLocked(step.before(), command.write().key())
                ? new Reply.TransactionConflict()
                : perform(command, step);
    }

    /** Applies client writes of several items in order, calling {@code write} for each. */
    public static Reply writeAll(
            List<Command.OfItem> commands, ApplyContext step, BiFunction<Command.OfItem, ApplyContext, Reply> write) {
        Overlay now = new Overlay(step.before());
        List<Reply> outcomes = new ArrayList<>(commands.size());
        for (Command.OfItem command : commands) {
            ApplyContext one = new ApplyContext(
                    new Position(step.index(), outcomes.size()), step.atMillis(), step.cause(), now, new WriteBatch());
            outcomes.add(write.apply(command, one));
            now.add(one.writes());
        }
        step.writes().addAll(now.toBatch());
        return new Reply.WrittenAll(outcomes);
    }

    /** Applies a write without checking the item's lock. */
    public Reply perform(Command.OfItem command, ApplyContext step) {
        return switch (command) {
            case Command.PutItem put -> put(put, step);
            case Command.DeleteItem(var write) -> write(write, step, old -> ItemVersion.NONE);
            case Command.UpdateItem update ->
                rejectable(() -> write(update.write(), step, old -> updated(update, old)));
            case Command.CheckItem(var write) -> rejectable(() -> write(write, step, old -> null));
        };
    }

    private Reply put(Command.PutItem put, ApplyContext step) {
        ItemVersion item = ItemVersion.of(put.item().array());
        Runnable check = () -> IndexRules.check(
                put.write(), ItemVersion.NONE, item, "Item size has exceeded the maximum allowed size");
        return rejectable(() -> {
            if (put.write().rules() == ItemRules.FIRST) {
                check.run();
            }
            return write(put.write(), step, old -> {
                check.run();
                return item;
            });
        });
    }

    private static Reply rejectable(Supplier<Reply> write) {
        try {
            return write.get();
        } catch (ExpressionException rejected) {
            return new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, rejected.getMessage());
        }
    }

    private static ItemVersion updated(Command.UpdateItem update, ItemVersion old) {

        ItemRules rules = update.write().rules();
        boolean makesNone = !old.exists() && !update.update().createsItem();
        if (makesNone && rules != ItemRules.FIRST) {
            return null;
        }
        ItemVersion base = old.exists() ? old : ItemVersion.of(update.keyItem().array());
        ItemVersion item = ItemVersion.of(UpdateEvaluator.apply(update.update(), base.attributes()), rules);
        if (makesNone) {
            return null;
        }
        if (item.sizeBytes() > ItemSize.ITEM_MAX_BYTES) {
            throw new ExpressionException(ItemSize.UPDATE_TOO_LARGE);
        }
        IndexRules.check(update.write(), old, item, ItemSize.UPDATE_TOO_LARGE);
        return item;
    }

    /** Replaces an item with one from another region or a migration, ignoring the item collection size limit. */
    Reply replace(ItemKey key, ItemVersion item, LocalIndexes indexesOrNull, ApplyContext step) {
        ItemWrite write = new ItemWrite(key, null, ItemWrite.Returns.NOTHING, indexesOrNull);
        return write(write.unconditional(), step, old -> item);
    }

    /**
     * Writes nothing until all checks have passed.
     *
     * @param change computes the item after the write, or null if there is nothing to write
     */
    private Reply write(ItemWrite write, ApplyContext step, UnaryOperator<ItemVersion> change) {
        return write(write, step, ItemVersion.of(step.before().get(Family.ITEMS, diskKey(write.key()))), change);
    }

    private Reply write(ItemWrite write, ApplyContext step, ItemVersion old, UnaryOperator<ItemVersion> change) {
        PointView before = step.before();
        WriteBatch writes = step.writes();
        TableStatistics statistics =
                TableStatistics.of(before, shard.group(), write.key().table());
        // Only the transaction that holds its lock gets here with a locked item, and it may finish after the seal.
        if (!statistics.isOpen() && (statistics.lacksItems() || !locks.isLocked(before, write.key()))) {
            return new Reply.NoSuchTable();
        }
        if (statistics.isWriteProtected() && step.cause() != Cause.MIGRATION && !locks.isLocked(before, write.key())) {
            return new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, MigrationGate.WRITE_PROTECTED);
        }

        if (write.condition() != null && !ConditionEvaluator.holds(write.condition(), old.attributes())) {
            return new Reply.ConditionFailed(old.returnedIf(write.returns().itemOnFailure()));
        }
        ItemVersion written = change.apply(old);
        ItemVersion item = written == null ? old : written;
        List<Integer> indexUnits = new ArrayList<>();
        long collectionBytes = 0;
        if (write.indexes() != null) {
            IndexTransition indexes = new IndexTransition(shard, write, before, old, item);
            if (indexes.exceedsLimit()) {
                return new Reply.Rejected(Reply.Rejected.Kind.ITEM_COLLECTION_SIZE_LIMIT, "Collection size exceeded.");
            }
            indexes.save(writes);
            indexUnits.addAll(indexes.units());
            collectionBytes = indexes.collectionBytes();
        }
        write.globalIndexes().forEach(schema -> indexUnits.add(WriteCosts.ofIndex(schema, old, item)));
        saveItem(write.key(), old, item, writes);
        boolean isRecorded = changes.record(step, statistics.images(), write.key(), old, item);
        if (statistics.stamping() != null && written != null && step.cause() != Cause.REPLICATION) {
            assignTimestamp(step, statistics, write.key(), item.exists(), isRecorded);
        }
        if (statistics.gate() != null && written != null && step.cause() != Cause.MIGRATION) {
            MigratedItemsTransition.mark(statistics.gate(), write.key(), writes);
        }
        if (statistics.marksWrites() && written != null) {
            new UndoTransition(shard.group()).markWritten(write.key(), writes);
        }
        expiries.record(step, statistics.expiresBy(), write.key(), old, item);
        saveStatistics(
                write.key(),
                statistics,
                statistics.plus(item.count() - old.count(), item.sizeBytes() - old.sizeBytes()),
                writes);
        return new Reply.Written(
                old.returnedIf(write.returns().oldItem()),
                item.returnedIf(write.returns().newItem()),
                new Reply.Footprint(
                        WriteCosts.bytes(write, old), WriteCosts.bytes(write, item), indexUnits, collectionBytes));
    }

    /**
     * Even a write that changes nothing here gets a version timestamp, because another region may have written a
     * different value concurrently.
     */
    private void assignTimestamp(
            ApplyContext step, TableStatistics statistics, ItemKey key, boolean exists, boolean isRecorded) {
        new VersionTimestamps(statistics.stamping()).assignNext(step, key, exists);
        if (statistics.images() != null && !isRecorded) {
            changes.recordPresent(step, key, exists, null);
        }
    }

    /** Deletes each expired item in turn, like a client delete. */
    public Reply sweep(Command.DeleteExpired sweep, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), sweep.table());
        if (!statistics.isOpen()) {
            return new Reply.NoSuchTable();
        }
        if (statistics.isWriteProtected()) {
            return new Reply.Swept(0);
        }
        Overlay now = new Overlay(step.before());
        int deleted = 0;
        long bytes = 0;
        for (int i = 0; i < sweep.positions().size() && bytes < sweep.maxBytes(); i++) {
            ItemKey key = ItemKey.at(sweep.table(), sweep.positions().get(i));
            // The store holds other groups' items, too.
            ItemVersion item = ItemVersion.of(shard.owns(key) ? now.get(Family.ITEMS, diskKey(key)) : null);
            bytes += item.sizeBytes();
            // A locked item is skipped. It will still be due when the transaction has ended.
            if (statistics.expiresBy() != null
                    && Expiry.isDue(item.expirySeconds(statistics.expiresBy()), sweep.nowSeconds())
                    && !locks.isLocked(now, key)) {
                ApplyContext one = new ApplyContext(
                        new Position(step.index(), deleted),
                        1_000 * sweep.nowSeconds(),
                        Cause.EXPIRY,
                        now,
                        new WriteBatch());
                write(
                        new ItemWrite(key, null, ItemWrite.Returns.NOTHING, sweep.indexes()),
                        one,
                        item,
                        old -> ItemVersion.NONE);
                now.add(one.writes());
                deleted++;
            }
        }
        if (deleted > 0) {
            step.writes().addAll(now.toBatch());
            expiries.count(step, sweep.table(), deleted, sweep.nowSeconds());
        }
        return new Reply.Swept(deleted);
    }

    private static void saveItem(ItemKey key, ItemVersion before, ItemVersion after, WriteBatch writes) {
        if (before.isStoredAs(after)) {
            return;
        }
        if (after.exists()) {
            writes.put(Family.ITEMS, diskKey(key), after.bytes());
        } else {
            writes.delete(Family.ITEMS, diskKey(key));
        }
    }

    private void saveStatistics(ItemKey key, TableStatistics before, TableStatistics after, WriteBatch writes) {
        if (!after.equals(before)) {
            writes.put(Family.STATISTICS, StoreLayout.statistics(shard.group(), key.table()), after.encode());
        }
    }

    private static byte[] diskKey(ItemKey key) {
        return StoreLayout.item(key.table(), key.hash(), key.key());
    }
}
