package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ExpiryCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Expiry;
import dev.tepui.storage.model.table.ExpiryState;
import java.util.Objects;

/**
 * Maintains the expiry index, which orders a group's items by TTL expiry time. Invariant: the index has an entry for
 * exactly those items that expire and that have been written or backfilled since the group received the table's TTL
 * setting.
 */
public record ExpiryTransition(Shard shard) {
    private static final byte[] NOTHING = new byte[0];

    /**
     * Updates the index when an item changes.
     *
     * @param attribute the table's TTL attribute, or null if TTL is disabled
     */
    void record(ApplyContext step, String attribute, ItemKey key, ItemVersion old, ItemVersion item) {
        if (attribute == null) {
            return;
        }
        long before = old.expirySeconds(attribute);
        long after = item.expirySeconds(attribute);
        if (before == after) {
            return;
        }
        if (before != Expiry.NEVER) {
            step.writes().delete(Family.EXPIRY, entry(key, before));
        }
        if (after != Expiry.NEVER) {
            step.writes().put(Family.EXPIRY, entry(key, after), NOTHING);
        }
    }

    public Reply set(Command.SetTimeToLive command, ApplyContext step) {
        int table = command.table();
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), table);
        if (statistics.dropped()) {
            return new Reply.NoSuchTable();
        }
        ExpiryState before = state(step.before(), table);
        ExpiryState after = before.reported(command.version(), command.attribute());
        if (after == before) {
            return new Reply.Done();
        }
        if (before.attribute() != null) {
            step.writes()
                    .deleteRange(
                            Family.EXPIRY,
                            StoreLayout.expiriesFrom(shard.group(), table, 0),
                            StoreLayout.expiriesEnd(shard.group(), table));
        }
        save(step, table, before, after);
        if (!Objects.equals(statistics.expiresBy(), after.attribute())) {
            step.writes()
                    .put(
                            Family.STATISTICS,
                            StoreLayout.statistics(shard.group(), table),
                            statistics.withExpiresBy(after.attribute()).encode());
        }
        return new Reply.Done();
    }

    /** Indexes each item in its current state, which may differ from its state when the command was proposed. */
    public Reply index(Command.IndexExpiries command, ApplyContext step) {
        if (TableStatistics.of(step.before(), shard.group(), command.table()).dropped()) {
            return new Reply.NoSuchTable();
        }
        ExpiryState before = state(step.before(), command.table());
        if (before.version() != command.version()
                || before.attribute() == null
                || !before.indexing().isThrough(command.after())) {
            return new Reply.Done();
        }
        for (Bytes position : command.positions()) {
            ItemKey key = ItemKey.at(command.table(), position);
            long second = expirySeconds(step.before(), before.attribute(), key);
            if (second != Expiry.NEVER) {
                step.writes().put(Family.EXPIRY, entry(key, second), NOTHING);
            }
        }
        save(step, command.table(), before, before.indexedTo(command.through()));
        return new Reply.Done();
    }

    /** The store holds other groups' items, too. */
    private long expirySeconds(PointView view, String attribute, ItemKey key) {
        return shard.owns(key)
                ? ItemVersion.of(view.get(Family.ITEMS, StoreLayout.item(key.table(), key.hash(), key.key())))
                        .expirySeconds(attribute)
                : Expiry.NEVER;
    }

    /** Counts expired items that were deleted. */
    void count(ApplyContext step, int table, int items, long nowSeconds) {
        ExpiryState before = state(step.before(), table);
        save(step, table, before, before.swept(items, nowSeconds));
    }

    /** Removes all expiry state of a dropped table. */
    void drop(ApplyContext step, int table) {
        // A range tombstone slows down every later read, so skip it if the table never had TTL state.
        if (step.before().get(Family.EXPIRY, StoreLayout.expiryState(shard.group(), table)) != null) {
            step.writes()
                    .deleteRange(
                            Family.EXPIRY,
                            StoreLayout.expiryState(shard.group(), table),
                            StoreLayout.expiriesEnd(shard.group(), table));
        }
    }

    private void save(ApplyContext step, int table, ExpiryState before, ExpiryState after) {
        if (!after.equals(before)) {
            step.writes().put(Family.EXPIRY, StoreLayout.expiryState(shard.group(), table), ExpiryCodec.encode(after));
        }
    }

    /** Returns the group's TTL state for a table in a view. */
    public ExpiryState state(ReadView view, int table) {
        return state((PointView) view::get, table);
    }

    private ExpiryState state(PointView view, int table) {
        return ExpiryCodec.decode(view.get(Family.EXPIRY, StoreLayout.expiryState(shard.group(), table)));
    }

    private byte[] entry(ItemKey key, long second) {
        return StoreLayout.expiry(
                shard.group(), key.table(), second, new KeyCodec.Key(key.hash(), key.key()).position());
    }
}
