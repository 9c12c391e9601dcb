package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.PoolFeature;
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
import java.util.function.IntToLongFunction;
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

    private static final int IDLE_ITEMS = 1_000;

    /** Large items end a log entry early, so that it does not delay other writes for long. */
    private static final int BATCH_BYTES = 2 << 20;

    private record GroupTable(int group, int table) {}

    /** A table's turn in one group, which ends at {@code untilMillis}. */
    private record Turn(int group, Table table, long nowSeconds, long untilMillis, SweepPace pace) {}

    private final Groups groups;
    private final Supplier<Catalogue> catalogue;
    private final IntPredicate leads;
    private final IntToLongFunction clientWrites;
    private final PoolTime poolTime;
    private final BackgroundRunner runner;
    private final long collectionMaxBytes;
    private final ObjIntConsumer<String> deleted;
    private final TokenBucket budget;
    private final Supplier<List<Table>> expiring;

    private final Map<Integer, SweepPace> paces = new ConcurrentHashMap<>();

    /** When a search last found nothing, in epoch seconds. */
    private final Map<GroupTable, Long> searches = new ConcurrentHashMap<>();

    private final Map<Integer, Long> lags = new ConcurrentHashMap<>();
    private int turn;

    /**
     * @param leads whether this node leads a group
     * @param clientWrites counts the item writes of clients in a group's local replica
     * @param collectionMaxBytes the maximum size of an item collection
     * @param deleted is notified, on any thread, of the number of items deleted from a table
     */
    public ExpirySweeper(
            Groups groups,
            Supplier<Catalogue> catalogue,
            IntPredicate leads,
            IntToLongFunction clientWrites,
            PoolTime poolTime,
            BackgroundRunner runner,
            long collectionMaxBytes,
            ObjIntConsumer<String> deleted) {
        super("ttl-deletion", PERIOD_MILLIS, runner);
        this.groups = groups;
        this.catalogue = catalogue;
        this.leads = leads;
        this.clientWrites = clientWrites;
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
        long nextPollMillis = runner.nowMillis() + PERIOD_MILLIS;
        for (int group : led) {
            task.fork("group=" + group, () -> sweep(group, tables, now.getAsLong() / 1_000))
                    .thenAccept(lag -> {
                        lags.put(group, lag);
                        // A group that was busy has missed that poll, and would be idle until the one after it.
                        if (runner.nowMillis() >= nextPollMillis) {
                            task.wake();
                        }
                    });
        }
    }

    /** Completes with the greatest lag of the tables, in seconds. */
    private CompletionStage<Long> sweep(int group, List<Table> tables, long nowSeconds) {
        CompletionStage<Long> lag = CompletableFuture.completedFuture(0L);
        int pauseSeconds = Math.min(tables.size() / SEARCHES_PER_SECOND, PAUSE_MAX_SECONDS);
        SweepPace pace = paces.computeIfAbsent(group, none -> new SweepPace());
        pace.resume(clientWrites.applyAsLong(group));
        for (Table table : tables) {
            // The clock may have moved in either direction.
            if (Math.abs(nowSeconds - searches.getOrDefault(new GroupTable(group, table.number()), 0L))
                    >= pauseSeconds) {
                lag = lag.thenCompose(
                        before -> sweep(new Turn(group, table, nowSeconds, runner.nowMillis() + PERIOD_MILLIS, pace))
                                .thenApply(here -> Math.max(before, here)));
            }
        }
        return lag;
    }

    /** Deletes one batch after another. Completes with the lag that the first has found, in seconds. */
    private CompletionStage<Long> sweep(Turn turn) {
        Read read = new Read.GetExpired(turn.table().number(), 0, turn.nowSeconds(), batchItems(turn));
        return groups.read(turn.group(), read, false).thenCompose(reply -> {
            if (!(reply instanceof ReadReply.ExpiredAre expired) || expired.oldestSeconds() == 0) {
                searches.put(new GroupTable(turn.group(), turn.table().number()), turn.nowSeconds());
                return CompletableFuture.completedFuture(0L);
            }
            long lag = turn.nowSeconds() - expired.oldestSeconds();
            return delete(turn, expired.positions())
                    .thenCompose(items -> items > 0 && runner.nowMillis() < turn.untilMillis()
                            ? runner.after(0).thenCompose(next -> sweep(turn)).thenApply(later -> lag)
                            : CompletableFuture.completedFuture(lag));
        });
    }

    private int batchItems(Turn turn) {
        Catalogue now = catalogue.get();
        int besideClients = turn.pace().nextBatch(clientWrites.applyAsLong(turn.group()));
        if (now.sweeps().paused()) {
            return 0;
        }
        if (!now.supports(PoolFeature.LARGE_SWEEPS)) {
            return SweepPace.SMALL_ITEMS;
        }
        return runner.budget().hasClients() ? besideClients : IDLE_ITEMS;
    }

    /** Completes with the number of deleted items, which the rate limit may reduce. */
    private CompletionStage<Integer> delete(Turn turn, List<Bytes> positions) {
        int granted = take(positions.size());
        if (granted == 0) {
            return CompletableFuture.completedFuture(0);
        }
        Command command = new Command.DeleteExpired(
                turn.table().number(),
                turn.nowSeconds(),
                positions.subList(0, granted),
                LocalIndexes.of(turn.table(), collectionMaxBytes),
                catalogue.get().supports(PoolFeature.LARGE_SWEEPS) ? BATCH_BYTES : Command.DeleteExpired.UNLIMITED);
        CompletionStage<Void> paid = turn.pace().tryPay(granted)
                ? CompletableFuture.completedFuture(null)
                : runner.budget().spend(Work.EXPIRY, Costs.ofWrite(granted, 0));
        return paid.thenCompose(ready -> groups.write(turn.group(), command)).thenApply(reply -> {
            int items = reply instanceof Reply.Swept swept ? swept.items() : 0;
            if (items > 0) {
                deleted.accept(turn.table().name(), items);
            }
            return items;
        });
    }

    private synchronized int take(int items) {
        return budget.takeUpTo(items);
    }

    /** Keeps the whole refill of a long round. A rate below one item per second must accumulate a whole item. */
    private synchronized void refill(double perSecond) {
        long now = runner.nowMillis();
        long burstMillis = Math.max(PERIOD_MILLIS, now - budget.atMillis());
        budget.refill(perSecond, Math.max(1, perSecond * burstMillis / 1_000), now);
    }
}
