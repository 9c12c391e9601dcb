package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Response;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.UsageReport;
import dev.tepui.storage.pool.request.capacity.CapacityMessage.Use;
import dev.tepui.storage.task.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this node's token buckets for all capacity budgets. It reports their usage to the capacity coordinator in
 * rounds, for all tables at once and only while there is usage to report. If the coordinator does not respond, the
 * buckets continue with their last known state.
 */
public final class LocalTokenBuckets implements TableCapacities {
    private static final Logger LOG = LoggerFactory.getLogger(LocalTokenBuckets.class);
    private static final long ROUND_MILLIS = 50;

    /** After this time a budget is full again, and most unused tables have been deleted. */
    private static final long FORGET_MILLIS = 1_200_000;

    private final String node;
    private final CapacityCoordinatorClient coordinatorClient;
    private final Scheduler scheduler;
    private final Supplier<Catalogue.Settings> settings;
    private final Map<BudgetId, LocalTokenBucket> shares = new ConcurrentHashMap<>();

    /** The buckets with unreported usage, each listed once. */
    private final Queue<LocalTokenBucket> used = new ConcurrentLinkedQueue<>();

    /** Whether a round is scheduled or in progress. */
    private final AtomicBoolean roundScheduled = new AtomicBoolean();

    private volatile boolean closed;
    private long forgotAtMillis;

    /**
     * Creates an instance with no buckets.
     *
     * @param node this node's address
     * @param settings the quotas of the pool and its tenants, as known to this node
     */
    public LocalTokenBuckets(
            String node,
            CapacityCoordinatorClient keeping,
            Scheduler scheduler,
            Supplier<Catalogue.Settings> settings) {
        this.node = node;
        this.coordinatorClient = keeping;
        this.scheduler = scheduler;
        this.settings = settings;
        forgotAtMillis = scheduler.nowMillis();
    }

    /** Stops reporting. */
    public void close() {
        closed = true;
    }

    @Override
    public TableCapacity of(Table table) {
        Catalogue.Settings known = settings.get();
        List<TableLimit> limits =
                TableLimit.of(table, known.quotas(), known.tenants().limitsOf(table.account()));
        if (limits.isEmpty()) {
            return TableCapacity.UNLIMITED;
        }
        long now = scheduler.nowMillis();
        return new LimitedTable(
                limits,
                limit -> shares.computeIfAbsent(
                        limit.budget(), id -> new LocalTokenBucket(id, limit.perSecond(), now, this::note)),
                scheduler::nowMillis);
    }

    private void note(LocalTokenBucket share) {
        used.add(share);
        scheduleRound();
    }

    private void scheduleRound() {
        if (!closed && roundScheduled.compareAndSet(false, true)) {
            scheduler.schedule(this::round, ROUND_MILLIS);
        }
    }

    private void round() {
        long now = scheduler.nowMillis();
        List<LocalTokenBucket> due = new ArrayList<>();
        List<LocalTokenBucket> later = new ArrayList<>();
        for (LocalTokenBucket share = used.poll(); share != null; share = used.poll()) {
            (share.isDue(now) ? due : later).add(share);
        }
        used.addAll(later);
        evictUnused(now);
        CompletableFuture.completedFuture(due)
                .thenCompose(all -> report(all, now))
                .whenComplete((reported, failure) -> {
                    if (failure != null) {
                        LOG.debug("the capacity coordinator did not respond", failure);
                    }
                    roundScheduled.set(false);
                    if (!used.isEmpty()) {
                        scheduleRound();
                    }
                });
    }

    private CompletionStage<Void> report(List<LocalTokenBucket> due, long now) {
        if (due.isEmpty() || closed) {
            return CompletableFuture.completedFuture(null);
        }
        List<Use> uses = due.stream().map(share -> share.report(now)).toList();
        return coordinatorClient
                .report(new UsageReport(node, uses))
                .thenAccept(responses -> learn(due, responses, now));
    }

    private static void learn(List<LocalTokenBucket> due, List<Response> responses, long reportedMillis) {
        if (responses.size() != due.size()) {
            throw new IllegalStateException(
                    "received " + responses.size() + " responses for " + due.size() + " budgets");
        }
        for (int i = 0; i < due.size(); i++) {
            due.get(i).applyResponse(responses.get(i), reportedMillis);
        }
    }

    /** A table that still refers to an evicted bucket keeps using it until its definition changes. */
    private void evictUnused(long now) {
        if (now - forgotAtMillis >= FORGET_MILLIS) {
            forgotAtMillis = now;
            shares.values().removeIf(share -> share.isUnused(FORGET_MILLIS, now));
        }
    }
}
