package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.region.replication.AntiEntropyRun.Waiter;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Stages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically runs anti-entropy for each global table in turn, on the catalogue's leader. The results are stored in
 * the catalogue, so a new leader can resume after a failover.
 */
public final class AntiEntropyScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AntiEntropyScheduler.class);

    /** More recent writes may still be in flight. */
    private static final long QUIET_MAX_MILLIS = 600_000;

    private static final long SETTLING_MAX_MILLIS = 10_000;
    private static final long POLL_MAX_MILLIS = 5_000;

    private final Groups groups;
    private final Tables tables;
    private final BooleanSupplier leads;
    private final RegionLink link;
    private final PoolTime poolTime;
    private final RegionObserver observer;
    private final BackgroundRunner runner;
    private final long periodMillis;
    private final Waiter waiter = new BlockingWaiter();
    private final PeriodicTask task;

    /** The earliest time of each table's next run, by table number. Accessed only by rounds. */
    private final Map<Integer, Long> next = new HashMap<>();

    /**
     * Creates the worker; {@link #start} starts it.
     *
     * @param leads whether this node leads the catalogue
     * @param periodMillis the interval between runs for each table
     */
    public AntiEntropyScheduler(
            Groups groups,
            Tables tables,
            BooleanSupplier leads,
            RegionLink link,
            PoolTime poolTime,
            RegionObserver observer,
            BackgroundRunner runner,
            long periodMillis) {
        this.groups = groups;
        this.tables = tables;
        this.leads = leads;
        this.link = link;
        this.poolTime = poolTime;
        this.observer = observer;
        this.runner = runner;
        this.periodMillis = periodMillis;
        Executor executor = runner.lane("anti-entropy", 1);
        this.task = new PeriodicTask(
                        "region-anti-entropy",
                        Math.min(POLL_MAX_MILLIS, periodMillis),
                        runner,
                        () -> CompletableFuture.runAsync(this::round, executor))
                .withLongRuns();
    }

    /** Starts the task, unless the pool has no other regions. */
    public void start() {
        if (link.here() != null) {
            task.start();
        }
    }

    /** Stops the task. The runner interrupts a run in progress. */
    @Override
    public void close() {
        task.close();
    }

    private void round() {
        for (String name : tables.current().tables().keySet()) {
            // Read the table again, because the previous table's run may have taken hours.
            Table table = tables.current().get(name);
            OptionalLong now = poolTime.millis();
            if (!leads.getAsBoolean()) {
                next.clear();
            } else if (table != null && now.isPresent()) {
                poll(table, now.getAsLong());
            }
        }
    }

    private void poll(Table table, long nowMillis) {
        TableReplicas replicas = table.consumers().replicas();
        List<TableReplica> ready = replicas.receiving().stream()
                .filter(TableReplica::isCopied)
                .filter(other -> link.contact(other.region()).reachable())
                .toList();
        long before = nowMillis - Math.min(QUIET_MAX_MILLIS, periodMillis);
        if (replicas.desiredVersioning() != null
                && next.getOrDefault(table.number(), 0L) <= nowMillis
                && replicas.watermark()
                        .isDue(
                                before,
                                periodMillis,
                                TableReplicas.tableIds(replicas.joined()),
                                TableReplicas.tableIds(ready))) {
            // Keeps a table that never converges from using all the time.
            next.put(table.number(), nowMillis + periodMillis / 10);
            compare(table, ready, before);
        }
    }

    private void compare(Table table, List<TableReplica> ready, long beforeMillis) {
        Map<String, Long> missing = new AntiEntropyRun(groups, link, waiter, table, beforeMillis).run(ready);
        for (TableReplica other : ready) {
            long items = missing.getOrDefault(other.tableId(), 0L);
            if (items > 0) {
                LOG.warn(
                        "anti-entropy found diverged items table={} region={} items={}",
                        table.name(),
                        other.region(),
                        items);
                observer.repaired(other.region(), items);
            }
        }
        recordResult(table, beforeMillis, missing);
    }

    /** Records the result with compare-and-set, because the replica state may change concurrently. */
    private void recordResult(Table compared, long beforeMillis, Map<String, Long> missing) {
        Reply reply;
        do {
            Table table = waiter.await(tables.latest()).get(compared.name());
            if (table == null || table.number() != compared.number()) {
                return;
            }
            TableReplicas replicas = table.consumers().replicas();
            TombstoneWatermark proof =
                    replicas.watermark().after(beforeMillis, TableReplicas.tableIds(replicas.joined()), missing);
            reply = waiter.await(groups.write(
                    Replica.CATALOGUE, new Command.ReplaceReplicas(table.number(), replicas, replicas.with(proof))));
        } while (reply instanceof Reply.Rejected(var kind, var message) && kind == Reply.Rejected.Kind.RESOURCE_IN_USE);
    }

    /** Blocking waits on the scheduler's own thread. */
    private final class BlockingWaiter implements Waiter {
        @Override
        public <T> T await(CompletionStage<T> stage) {
            try {
                return Stages.await(stage);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the member is shutting down", stopping);
            }
        }

        @Override
        public void rest(long begunMillis) {
            long micros = TimeUnit.MILLISECONDS.toMicros(Math.max(0, nowMillis() - begunMillis));
            await(runner.budget().spend(Work.ANTI_ENTROPY, micros));
        }

        @Override
        public void settle() {
            await(runner.after(Math.min(SETTLING_MAX_MILLIS, periodMillis)));
        }

        @Override
        public long nowMillis() {
            return poolTime.millis().orElseGet(runner.machine()::epochMillis);
        }
    }
}
