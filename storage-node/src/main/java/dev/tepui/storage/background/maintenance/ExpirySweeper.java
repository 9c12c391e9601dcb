package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.TokenBucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Deletes expired items in the groups that this node leads. It runs every second, with groups in parallel and each
 * group's tables in sequence. Candidates are read from a replica and may be stale, so each is checked again when the
 * command is applied. Leaders of different terms may therefore sweep concurrently, and an item whose expiry was just
 * extended is kept.
 */
public final class ExpirySweeper extends PeriodicWorker.Polling {
    private static final long PERIOD_MILLIS = 1_000;

    /** With more tables than this, one without expired items is searched less often than every second. */
    private static final int SEARCHES_PER_SECOND = 25;

    private static final int PAUSE_MAX_SECONDS = 30;

    /** Items per log entry, as in BatchWriteItem, so that large items do not delay other writes for long. */
    private static final int BATCH_ITEMS = 25;

    /** Items per scan. In a mass expiry, a scan that skips the entries deleted so far takes longer than a batch. */
    private static final int SCAN_ITEMS = 1_000;

    /**
     * Every scan has to skip deleted entries until the store compacts them. A scan therefore usually starts shortly
     * before the last one that found nothing more. Only occasionally does it start from the beginning, to find items
     * that were written long after their expiry time.
     */
    private static final long SEARCH_BACK_SECONDS = 30;

    private static final long SEARCH_ALL_SECONDS = 30;
    private static final double URGENT_LAG_SECONDS = 300;
    private static final double URGENCY_MAX = 8;

    /** Deleting an old item reads it from the disk, and also deletes its entry in the expiry index. */
    private static final int COST_FACTOR = 4;

    private record GroupTable(int group, int table) {}

    /** A table's turn in one group, which ends at {@code untilMillis}. */
    private record Turn(int group, Table table, long nowSeconds, long untilMillis, long lagSeconds) {}

    /**
     * Scans start at {@code fromSeconds}. The last full one was at {@code sinceSeconds}, the last of all at
     * {@code endedSeconds}.
     */
    private record Search(long fromSeconds, long sinceSeconds, long endedSeconds) {
        static final Search ALL = new Search(0, 0, 0);

        long from(long nowSeconds) {
            // The clock may have moved in either direction.
            return Math.abs(nowSeconds - sinceSeconds) >= SEARCH_ALL_SECONDS ? 0 : fromSeconds;
        }

        Search foundNothingMore(long fromNow, long nowSeconds) {
            return new Search(nowSeconds - SEARCH_BACK_SECONDS, fromNow == 0 ? nowSeconds : sinceSeconds, nowSeconds);
        }
    }

    private final Groups groups;
    private final Supplier<Catalogue> catalogue;
    private final IntPredicate leads;
    private final PoolTime poolTime;
    private final BackgroundRunner runner;
    private final long collectionMaxBytes;
    private final ObjIntConsumer<String> deleted;
    private final TokenBucket budget;
    private final Supplier<List<Table>> expiring;

    private final Map<GroupTable, Search> searches = new ConcurrentHashMap<>();
    private final Map<Integer, Long> lags = new ConcurrentHashMap<>();
    private int turn;

    /**
     * @param leads whether this node leads a group
     * @param collectionMaxBytes the maximum size of an item collection
     * @param deleted is notified, on any thread, of the number of items deleted from a table
     */
    public ExpirySweeper(
            Groups groups,
            Supplier<Catalogue> catalogue,
            IntPredicate leads,
            PoolTime poolTime,
            BackgroundRunner runner,
            long collectionMaxBytes,
            ObjIntConsumer<String> deleted) {
        super("ttl-deletion", PERIOD_MILLIS, runner);
        this.groups = groups;
        this.catalogue = catalogue;
        this.leads = leads;
        this.poolTime = poolTime;
        this.runner = runner;
        this.collectionMaxBytes = collectionMaxBytes;
        this.deleted = deleted;
        this.expiring = new CatalogueView<>(catalogue, Catalogue::expiringTables);
        this.budget = TokenBucket.empty(PERIOD_MILLIS, runner.nowMillis());
    }

    /** Returns how long ago the oldest undeleted item expired, in the groups that this node leads. */
    public long lagSeconds() {
        return lags.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Does not wait for the groups, so that one without quorum does not block the others. */
    @Override
    protected void poll() {
        Catalogue catalogue = this.catalogue.get();
        OptionalLong now = poolTime.millis();
        List<Table> tables = new ArrayList<>(expiring.get().stream()
                .filter(table -> table.status() != Table.Status.DELETING)
                .filter(table -> !table.isWriteProtected())
                .toList());
        List<Integer> led =
                IntStream.range(0, groups.count()).filter(leads).boxed().toList();
        lags.keySet().retainAll(led);
        Set<Integer> numbers = tables.stream().map(Table::number).collect(Collectors.toSet());
        searches.keySet().removeIf(place -> !led.contains(place.group()) || !numbers.contains(place.table()));
        if (now.isEmpty() || led.isEmpty()) {
            return;
        }
        refill(catalogue.sweeps().rate() * (double) led.size() / groups.count());
        if (!tables.isEmpty()) {
            // Under overload the first table gets most of the budget, so rotate which table is first.
            Collections.rotate(tables, turn++ % tables.size());
        }
        for (int group : led) {
            task.fork("group=" + group, () -> sweep(group, tables, now.getAsLong() / 1_000))
                    .thenAccept(lag -> lags.put(group, lag));
        }
    }

    /** Completes with the greatest lag of the tables, in seconds. */
    private CompletionStage<Long> sweep(int group, List<Table> tables, long nowSeconds) {
        CompletionStage<Long> lag = CompletableFuture.completedFuture(0L);
        int pauseSeconds = Math.min(tables.size() / SEARCHES_PER_SECOND, PAUSE_MAX_SECONDS);
        for (Table table : tables) {
            Search last = searches.getOrDefault(new GroupTable(group, table.number()), Search.ALL);
            if (Math.abs(nowSeconds - last.endedSeconds()) < pauseSeconds) {
                continue;
            }
            lag = lag.thenCompose(before -> sweep(group, table, nowSeconds, runner.nowMillis() + PERIOD_MILLIS)
                    .thenApply(here -> Math.max(before, here)));
        }
        return lag;
    }

    /**
     * Completes with the lag found by the first scan, in seconds.
     *
     * @param untilMillis the end of this table's turn
     */
    private CompletionStage<Long> sweep(int group, Table table, long nowSeconds, long untilMillis) {
        GroupTable place = new GroupTable(group, table.number());
        Search search = searches.getOrDefault(place, Search.ALL);
        long from = search.from(nowSeconds);
        boolean paused = this.catalogue.get().sweeps().paused();
        Read read = new Read.GetExpired(table.number(), from, nowSeconds, paused ? 0 : SCAN_ITEMS);
        return groups.read(group, read, false).thenCompose(reply -> {
            if (!(reply instanceof ReadReply.ExpiredAre expired)) {
                return CompletableFuture.completedFuture(0L);
            }
            if (expired.oldestSeconds() == 0) {
                searches.put(place, search.foundNothingMore(from, nowSeconds));
                return CompletableFuture.completedFuture(0L);
            }
            long lag = nowSeconds - expired.oldestSeconds();
            Turn current = new Turn(group, table, nowSeconds, untilMillis, lag);
            return deleteInBatches(current, expired.positions())
                    .thenCompose(hasDeletedAll -> hasDeletedAll
                            ? sweep(group, table, nowSeconds, untilMillis).thenApply(later -> lag)
                            : CompletableFuture.completedFuture(lag));
        });
    }

    /** Keeps the whole refill of a long round. A rate below one item per second must accumulate a whole item. */
    private void refill(double perSecond) {
        long now = runner.nowMillis();
        long burstMillis = Math.max(PERIOD_MILLIS, now - budget.atMillis());
        budget.refill(perSecond, Math.max(1, perSecond * burstMillis / 1_000), now);
    }

    /** Completes with false if there are no positions, or if the turn or the rate limit has ended first. */
    private CompletionStage<Boolean> deleteInBatches(Turn turn, List<Bytes> positions) {
        boolean isOver = runner.nowMillis() >= turn.untilMillis();
        int granted = isOver ? 0 : budget.takeUpTo(Math.min(BATCH_ITEMS, positions.size()));
        if (granted == 0) {
            return CompletableFuture.completedFuture(false);
        }
        return pay(granted, turn.lagSeconds())
                .thenCompose(
                        paid -> delete(turn.group(), turn.table(), turn.nowSeconds(), positions.subList(0, granted)))
                .thenCompose(deleted -> granted == positions.size()
                        ? CompletableFuture.completedFuture(true)
                        : deleteInBatches(turn, positions.subList(granted, positions.size())));
    }

    /** Expiry gains priority with its lag, because items keep expiring. */
    private CompletionStage<Void> pay(int items, long lagSeconds) {
        double urgency = Math.clamp(1 + lagSeconds / URGENT_LAG_SECONDS, 1, URGENCY_MAX);
        return runner.budget().spend(Work.EXPIRY, Costs.ofWrite(COST_FACTOR * items, 0), urgency);
    }

    private CompletionStage<Void> delete(int group, Table table, long nowSeconds, List<Bytes> positions) {
        Command command = new Command.DeleteExpired(
                table.number(), nowSeconds, positions, LocalIndexes.of(table, collectionMaxBytes));
        return groups.write(group, command).thenAccept(reply -> {
            if (reply instanceof Reply.Swept swept) {
                this.deleted.accept(table.name(), swept.items());
            }
        });
    }
}
