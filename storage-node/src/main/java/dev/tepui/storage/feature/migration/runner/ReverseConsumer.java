package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.RetryTracker;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes a table's changes to the source of its migration after the cutover. A group delivers one batch at a time, so
 * the writes of each item are in order. Changes that came from the source are not sent back.
 */
final class ReverseConsumer implements ChangeConsumer {
    private static final int CHANGES_MAX = 250;

    /** One BatchWriteItem request, so that a throttled source does not receive the same writes again and again. */
    private static final int RETRY_CHANGES_MAX = 25;

    /** How long a new leader waits, so that its predecessor's last request reaches the source first. */
    static final long FAILOVER_WAIT_MILLIS = 2_000;

    /** A request that fails after this time has probably timed out, and may still be applied. */
    static final long TIMED_OUT_MILLIS = 5_000;

    /** How long the group's later writes, and with them a rollback, wait for such a request. */
    static final long LATE_REQUEST_WAIT_MILLIS = 30_000;

    /** Shorter than it takes to delete and recreate the source. */
    static final long CHECK_MILLIS = 1_000;

    /** The writes of a batch: the last state of each item. */
    record Writes(List<Item> puts, List<Item> deletedKeys) {}

    /**
     * The dependencies.
     *
     * @param source supplies a client that the caller keeps open
     * @param sourceId reads the ID that the source had when the migration began; null if it is unknown
     * @param targetItem reads the table's current item with a key; null if there is none
     */
    record Parts(
            Supplier<SourceTable> source,
            Supplier<CompletionStage<String>> sourceId,
            Function<Item, CompletionStage<Item>> targetItem,
            BackgroundRunner runner) {}

    private final Table table;
    private final Parts parts;

    /** The leaderships that have waited for their predecessors. */
    private final Set<Leadership> established =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private volatile String sourceId;
    private volatile long checkDueMillis = Long.MIN_VALUE;

    ReverseConsumer(Table table, Parts parts) {
        this.table = table;
        this.parts = parts;
    }

    @Override
    public String capture() {
        return table.migration().reverseCapture();
    }

    @Override
    public String kind() {
        return "migration";
    }

    @Override
    public String name() {
        return table.migration().spec().source().tableName();
    }

    @Override
    public int changesMax() {
        return CHANGES_MAX;
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        return CompletableFuture.supplyAsync(
                () -> write(batch), task -> parts.runner().startWaiting("migration-reverse", task));
    }

    private Position write(ChangeBatch batch) {
        Leadership leadership = batch.leadership();
        Requests requests = new Requests(leadership);
        try {
            if (established.add(leadership)) {
                parts.runner().pause(FAILOVER_WAIT_MILLIS);
            }
            checkSource();
            requireLeadership(Stages.await(leadership.confirm()));
            Writes writes = writes(batch.changes(), ItemKeys.of(table));
            if (requests.trySend(writes) != null) {
                writeSingly(writes, requests);
            }
            return batch.upTo();
        } catch (SourceException | MigrationException failure) {
            long pause = requests.hasTimedOut
                    ? LATE_REQUEST_WAIT_MILLIS
                    : RetryTracker.BACKOFF.withEqualJitter(
                            batch.failures(), parts.runner().machine().random().nextDouble());
            throw new NotDeliveredException(
                    failure.getMessage(),
                    new NotDeliveredException.Again(pause, RETRY_CHANGES_MAX, batch.failures() + 1));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    private static void requireLeadership(boolean isHeld) {
        if (!isHeld) {
            throw new Groups.UnavailableException("this member no longer leads the group");
        }
    }

    private void checkSource() throws InterruptedException {
        long now = parts.runner().nowMillis();
        if (now >= checkDueMillis) {
            if (sourceId == null) {
                sourceId = Stages.await(parts.sourceId().get());
            }
            SourceCheck.check(table, parts.source().get().describe(), sourceId);
            checkDueMillis = now + CHECK_MILLIS;
        }
    }

    /** Replaces each item that the source rejects with its current state, so that a correction unblocks the group. */
    private void writeSingly(Writes writes, Requests requests) throws InterruptedException {
        ItemKeys keys = ItemKeys.of(table);
        for (Item item : writes.puts()) {
            if (requests.trySend(new Writes(List.of(item), List.of())) == null) {
                continue;
            }
            Item key = keys.key(keys.position(item));
            Item current = Stages.await(parts.targetItem().apply(key));
            SourceException rejection = requests.trySend(
                    current == null ? new Writes(List.of(), List.of(key)) : new Writes(List.of(current), List.of()));
            if (rejection != null) {
                throw new MigrationException(
                        Problems.INVALID_ITEM,
                        "The source rejects an item. Correct or delete the items whose values are not valid as keys of"
                                + " the source's indexes. " + rejection.getMessage());
            }
        }
        SourceException rejection = requests.trySend(new Writes(List.of(), writes.deletedKeys()));
        if (rejection != null) {
            throw rejection;
        }
    }

    /** The requests for one batch. None starts after the leadership has ended. */
    private final class Requests {
        private final Leadership leadership;
        private long sentMillis;
        private boolean hasTimedOut;

        Requests(Leadership leadership) {
            this.leadership = leadership;
        }

        /** Returns the failure if the source rejects the writes as invalid, and null if it has applied them. */
        SourceException trySend(Writes writes) {
            try {
                parts.source().get().write(writes.puts(), writes.deletedKeys(), () -> {
                    requireLeadership(leadership.isHeld());
                    sentMillis = parts.runner().nowMillis();
                });
                return null;
            } catch (SourceException failure) {
                if (failure.kind() == SourceException.Kind.REJECTED) {
                    return failure;
                }
                hasTimedOut = failure.kind() == SourceException.Kind.UNREACHABLE
                        && parts.runner().nowMillis() - sentMillis >= TIMED_OUT_MILLIS;
                throw failure;
            }
        }
    }

    static Writes writes(List<Change> changes, ItemKeys keys) {
        Map<Bytes, Change> last = new LinkedHashMap<>();
        changes.stream()
                .filter(change -> change.cause() == Change.Cause.CLIENT || change.cause() == Change.Cause.EXPIRY)
                .forEach(change -> last.put(new KeyCodec.Key(change.hash(), change.key()).position(), change));
        Writes writes = new Writes(new ArrayList<>(), new ArrayList<>());
        last.forEach((position, change) -> {
            if (change.kind() == Change.Kind.REMOVE) {
                writes.deletedKeys().add(keys.key(position));
            } else {
                writes.puts().add(ItemCodec.decode(change.newItem().array()));
            }
        });
        return writes;
    }

    /** Equal as long as the same changes go to the same address. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ReverseConsumer that
                && table.id().equals(that.table.id())
                && capture().equals(that.capture())
                && table.migration()
                        .spec()
                        .source()
                        .equals(that.table.migration().spec().source());
    }

    @Override
    public int hashCode() {
        return capture().hashCode();
    }
}
