package dev.tepui.storage.admin;

import dev.tepui.admin.TableState;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The time to live statistics of a table, aggregated over all groups.
 *
 * @param deletedItems the number of expired items deleted since the table was created
 * @param lastSweepSeconds the time of the last deletion, in epoch seconds; 0 means never
 * @param lagSeconds the time since the next item to delete expired; 0 if there is none
 */
record TableExpiry(long deletedItems, long lastSweepSeconds, long lagSeconds) {
    static final TableExpiry NONE = new TableExpiry(0, 0, 0);

    /**
     * Queries nearby replicas. Groups that do not respond are ignored.
     *
     * @param poolMillis the pool's time; without it, no lag is reported
     */
    static CompletionStage<TableExpiry> of(Groups groups, Table table, OptionalLong poolMillis) {
        CompletionStage<TableExpiry> all = CompletableFuture.completedFuture(NONE);
        if (table.timeToLive().version() == 0 || table.status() == Table.Status.DELETING) {
            return all;
        }
        // No item is overdue while a migration pauses expiry.
        long nowSeconds = table.isWriteProtected() ? 0 : poolMillis.orElse(0) / 1_000;
        for (int group = 0; group < groups.count(); group++) {
            CompletionStage<TableExpiry> one = groups.read(
                            group, new Read.GetExpired(table.number(), 0, nowSeconds, 0), false)
                    .handle((reply, failure) ->
                            reply instanceof ReadReply.ExpiredAre expired ? of(expired, nowSeconds) : NONE);
            all = all.thenCombine(one, TableExpiry::plus);
        }
        return all;
    }

    private static TableExpiry of(ReadReply.ExpiredAre expired, long nowSeconds) {
        return new TableExpiry(
                expired.state().deletedItems(),
                expired.state().lastSweepSeconds(),
                expired.oldestSeconds() == 0 ? 0 : nowSeconds - expired.oldestSeconds());
    }

    /** Returns null if the table has never had a time to live. */
    TableState.TimeToLive describe(TimeToLive settings) {
        return settings.version() == 0
                ? null
                : new TableState.TimeToLive(
                        settings.status().name(),
                        settings.attribute(),
                        deletedItems,
                        lagSeconds,
                        lastSweepSeconds > 0 ? lastSweepSeconds : null);
    }

    private TableExpiry plus(TableExpiry other) {
        return new TableExpiry(
                deletedItems + other.deletedItems,
                Math.max(lastSweepSeconds, other.lastSweepSeconds),
                Math.max(lagSeconds, other.lagSeconds));
    }
}
