package dev.tepui.storage.background.deletion;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.task.PeriodicWorker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the deleted tables on this member, and purges those that {@link EvictionPolicy} selects. */
public final class KeptTableEvictor extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(KeptTableEvictor.class);
    private static final long PERIOD_MILLIS = 1_000;

    /** A deleted table changes only when groups move, so it is measured rarely while the volume has room. */
    private static final long MEASUREMENT_MILLIS = 30_000;

    /** A compaction or a Raft snapshot takes space briefly, which must not cost a table. */
    private static final long SHORTAGE_MILLIS = 5_000;

    /** Space that has not come back after this long is not counted on. */
    private static final long RECLAMATION_MILLIS = 300_000;

    private final PoolMember pool;
    private final Store store;
    private final BackgroundRunner runner;
    private final Executor thread;

    // Accessed by one round at a time.
    private final Map<Table, Long> purgedAtMillis = new HashMap<>();
    private List<Table> measured = List.of();
    private long measuredAtMillis;
    private long roomyAtMillis;

    private volatile long keptBytes;

    public KeptTableEvictor(PoolMember pool, Store store, BackgroundRunner runner) {
        super("kept-eviction", PERIOD_MILLIS, runner);
        this.pool = pool;
        this.store = store;
        this.runner = runner;
        thread = runner.lane("kept-eviction", 1);
    }

    @Override
    protected CompletionStage<Void> round() {
        return isDue()
                ? CompletableFuture.supplyAsync(this::victims, thread).thenCompose(this::evict)
                : CompletableFuture.completedFuture(null);
    }

    /** The space that deleted tables take on this member, including purged ones whose files still exist. */
    public long keptBytes() {
        return keptBytes;
    }

    private boolean isDue() {
        List<Table> deleted = EvictionPolicy.order(pool.tables().current());
        boolean isIdle = deleted.isEmpty() || !pool.resourcePressure().disk().nearlyLow();
        if (isIdle) {
            roomyAtMillis = runner.nowMillis();
        }
        return !isIdle
                || !deleted.equals(measured)
                || !purgedAtMillis.isEmpty()
                || !deleted.isEmpty() && runner.nowMillis() - measuredAtMillis >= MEASUREMENT_MILLIS;
    }

    private List<Table> victims() {
        Catalogue catalogue = pool.tables().current();
        long now = runner.nowMillis();
        List<Table> deleted = EvictionPolicy.order(catalogue);
        Set<String> remaining = Stream.concat(deleted.stream(), catalogue.tables().values().stream())
                .map(Table::id)
                .collect(Collectors.toSet());
        measured.stream()
                .filter(table -> !remaining.contains(table.id()))
                .forEach(table -> purgedAtMillis.put(table, now));
        purgedAtMillis
                .entrySet()
                .removeIf(purged -> now - purged.getValue() >= RECLAMATION_MILLIS || bytes(purged.getKey()) == 0);
        measured = deleted;
        measuredAtMillis = now;

        List<EvictionPolicy.Candidate> candidates = deleted.stream()
                .map(table -> new EvictionPolicy.Candidate(table, bytes(table)))
                .toList();
        long returning = purgedAtMillis.keySet().stream().mapToLong(this::bytes).sum();
        keptBytes = returning
                + candidates.stream().mapToLong(EvictionPolicy.Candidate::bytes).sum();
        ResourcePressure pressure = pool.resourcePressure();
        List<Table> victims =
                EvictionPolicy.victims(candidates, pressure.disk().freeBytes() + returning, pressure.reserveBytes());
        if (victims.isEmpty()) {
            roomyAtMillis = now;
        }
        return now - roomyAtMillis >= SHORTAGE_MILLIS ? victims : List.of();
    }

    private long bytes(Table table) {
        Stream<Store.Range> items = IntStream.concat(
                        table.numbers(), table.consumers().versionNumbers())
                .mapToObj(number -> new Store.Range(
                        Family.ITEMS, StoreLayout.itemsFrom(number, 0), StoreLayout.itemsFrom(number + 1, 0)));
        Stream<Store.Range> changes = IntStream.range(0, pool.groups().count())
                .mapToObj(group -> new Store.Range(
                        Family.CHANGES,
                        StoreLayout.change(group, table.number(), Position.START),
                        StoreLayout.changesEnd(group, table.number())));
        return Stream.concat(items, changes).mapToLong(store::approximateBytes).sum();
    }

    private CompletionStage<Void> evict(List<Table> victims) {
        long now = pool.clock().timestampMillis();
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (Table table : victims) {
            CatalogueCommand purge = table.generation().phase() == Generation.Phase.KEPT
                    ? new Command.Purge(table.id(), Command.PurgeCause.EVICTED, now)
                    : new Command.AdvanceDeletion(table.number(), Command.DeletionAction.DISCARD, now);
            Command guarded =
                    new Command.IfConsumersAre(table.number(), table.consumers().version(), purge);
            done = done.thenCompose(before -> pool.groups().write(Replica.CATALOGUE, guarded))
                    .thenAccept(reply -> LOG.warn(
                            "purging a deleted table early, because the volume is almost full table={} id={} reply={}",
                            table.name(),
                            table.id(),
                            reply));
        }
        return done;
    }
}
