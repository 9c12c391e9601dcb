package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timing;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The share of a member that all background work together may use, in CPUs. It is unlimited while the member has no
 * client requests. Otherwise it halves while they are delayed, grows while they are not, and has a floor. Work pays for
 * each small step, see {@link Costs}, and waits until the budget has covered it. The same cost counts against the
 * {@link StoreBudget}. Thread-safe.
 */
public final class BackgroundBudget {
    static final double FLOOR_CPUS = 0.1;
    static final long IDLE_MILLIS = 2_000;

    private static final double GROWTH = 1.1;
    private static final double CEILING_SHARE = 0.5;

    /** The estimated cost of a request omits most of its fixed costs, which are high at a low rate. */
    private static final int CLIENT_COST_FACTOR = 3;

    /** A waiting step checks this often whether its limits have changed. */
    private static final long RECHECK_MILLIS = 250;

    private static final long PACED_STEP_MICROS = 1_000;
    private static final int SMALL_STEP_BYTES = 32 << 10;
    private static final int LARGE_STEP_BYTES = 1 << 20;

    /** From this urgency on, a kind of work waits only for its own steps, however much other work there is. */
    private static final double URGENT = 2;

    /** A snapshot gets one more share for each such period, because its group lacks a replica meanwhile. */
    private static final double SNAPSHOT_SHARE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The same for its share of the disk, where it delays clients more. */
    private static final double SNAPSHOT_DISK_SHARE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /**
     * The totals of one kind of work, for metrics.
     *
     * @param micros the cost of its steps
     * @param waitedMillis how long it has waited for the budget
     */
    public record Totals(long micros, long waitedMillis) {

        Totals plus(Totals more) {
            return new Totals(micros + more.micros, waitedMillis + more.waitedMillis);
        }
    }

    /**
     * The estimated costs since the process started.
     *
     * @param clientMicros of client requests
     * @param jobMicros of background work that ends
     */
    public record Spent(long clientMicros, long jobMicros) {}

    private final Timing timing;
    private final int memberCpus;
    private final AtomicLong clientMicros = new AtomicLong();
    private final Map<Work, Totals> totals = new EnumMap<>(Work.class);
    private final Debt shared;
    private final StoreBudget store;
    private final Map<Work, Debt> urgent = new EnumMap<>(Work.class);
    private volatile long requestNanos;
    private volatile long replicatedNanos;
    private double cpus;
    private boolean wasUsed;

    /** Creates the budget of a member that has this many CPUs. */
    public BackgroundBudget(Timing timing, int memberCpus) {
        this.timing = timing;
        this.memberCpus = memberCpus;
        cpus = CEILING_SHARE * memberCpus;
        long now = timing.nowNanos();
        shared = new Debt(now, this::microsPerSecond);
        store = new StoreBudget(now, memberCpus);
        requestNanos = now - TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
        replicatedNanos = requestNanos;
        for (Work work : Work.values()) {
            totals.put(work, new Totals(0, 0));
            urgent.put(work, new Debt(now, this::microsPerSecond));
        }
    }

    /** Whether clients have used this member recently. */
    public boolean isLimited() {
        return timing.nowNanos() - requestNanos < TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    }

    /** Whether clients have recently used this member, or written to its replicas through other members. */
    public boolean hasClients() {
        return isLimited() || timing.nowNanos() - replicatedNanos < TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    }

    /** Records that this member's replicas have applied writes of clients. */
    public void recordReplicatedWrites() {
        replicatedNanos = timing.nowNanos();
    }

    private double microsPerSecond() {
        return cpus() * 1e6;
    }

    /** Returns the current budget, which is infinite on an idle member. */
    public synchronized double cpus() {
        return isLimited() ? cpus : Double.POSITIVE_INFINITY;
    }

    /** Returns the size of a step. It is small beside clients, because their writes wait behind it in the Raft log. */
    public int stepBytes() {
        return hasClients() ? SMALL_STEP_BYTES : LARGE_STEP_BYTES;
    }

    /** Pays for a step, and completes when the next may begin: at once, or later on the timer's thread. */
    public CompletableFuture<Void> spend(Work work, long micros) {
        return spend(work, micros, 1, 1);
    }

    /**
     * Like {@link #spend(Work, long)}, for work that has fallen behind.
     *
     * @param urgency divides the cost in CPU time; at least 1
     * @param diskUrgency the same for the disk
     */
    public CompletableFuture<Void> spend(Work work, long micros, double urgency, double diskUrgency) {
        return awaitPayment(work, charge(work, micros, urgency, diskUrgency));
    }

    /** Records the cost of work that has its own limiter, so that other work yields to it. */
    public void record(Work work, long micros, double urgency) {
        charge(work, micros, urgency, 1);
    }

    private synchronized List<Debt.Share> charge(Work work, long micros, double urgency, double diskUrgency) {
        long now = timing.nowNanos();
        List<Debt.Share> shares = store.charge(now, work, micros, diskUrgency);
        if (isLimited() && work != Work.MIGRATION_STREAM) {
            shares.add((urgency >= URGENT ? urgent.get(work) : shared).charge(now, micros / urgency));
            wasUsed |= micros > 0;
        }
        totals.merge(work, new Totals(micros, 0), Totals::plus);
        return shares;
    }

    private CompletableFuture<Void> awaitPayment(Work work, List<Debt.Share> shares) {
        long millis = nextWaitMillis(work, shares);
        return millis == 0
                ? CompletableFuture.completedFuture(null)
                : timing.after(millis).thenCompose(later -> awaitPayment(work, shares));
    }

    private synchronized long nextWaitMillis(Work work, List<Debt.Share> shares) {
        long now = timing.nowNanos();
        long millis = Math.min(
                RECHECK_MILLIS,
                shares.stream().mapToLong(share -> share.waitMillis(now)).max().orElse(0));
        totals.merge(work, new Totals(0, millis), Totals::plus);
        return millis;
    }

    /**
     * Records the time since the last call.
     *
     * @param compactedBytes what flushes and compactions have read and written
     * @param syncs whether the volume has delayed the Raft log
     * @param cycles the store's backlog of compactions
     */
    public synchronized void recordStore(long compactedBytes, SyncDelays.Verdict syncs, double cycles) {
        store.record(timing.nowNanos(), hasClients(), compactedBytes, syncs, cycles);
    }

    /** Whether a limit is in force that only {@link #recordStore} ends. */
    public synchronized boolean dependsOnStore() {
        return store.hasLimit();
    }

    /** Returns the part of the disk budget for flushes and compactions, which is infinite without congestion. */
    public synchronized double compactionBytesPerSecond() {
        return store.compactionBytesPerSecond();
    }

    /** Returns the cost per second, in CPUs, of the clients' writes that compactions can follow. */
    double clientWriteCpus() {
        return store.clientWriteCpus();
    }

    /** Returns a pacer for one task that has its own thread. */
    public Pacer pacer(Work work) {
        return pacer(work, Double.POSITIVE_INFINITY);
    }

    /** The same for a task that may use at most {@code cpusMax} beside clients. */
    Pacer pacer(Work work, double cpusMax) {
        long startNanos = timing.nowNanos();
        AtomicLong unpaid = new AtomicLong();
        return micros -> {
            if (unpaid.addAndGet(micros) >= PACED_STEP_MICROS) {
                long ageNanos = work == Work.SNAPSHOT ? timing.nowNanos() - startNanos : 0;
                double urgency = work == Work.SNAPSHOT ? URGENT + ageNanos / SNAPSHOT_SHARE_NANOS : 1;
                long step = unpaid.getAndSet(0);
                long stepNanos = timing.nowNanos();
                long leastMillis = isLimited() ? (long) (step / cpusMax / 1_000) : 0;
                block(spend(work, step, urgency, 1 + ageNanos / SNAPSHOT_DISK_SHARE_NANOS));
                long leftMillis = leastMillis - TimeUnit.NANOSECONDS.toMillis(timing.nowNanos() - stepNanos);
                if (leftMillis > 0) {
                    block(timing.after(leftMillis));
                }
            }
        };
    }

    private static void block(CompletableFuture<Void> wait) {
        try {
            if (!wait.isDone()) {
                Stages.await(wait);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the totals of each kind of work. */
    public synchronized Map<Work, Totals> totals() {
        return new EnumMap<>(totals);
    }

    /** Returns what clients and jobs have cost. */
    public synchronized Spent spent() {
        long jobMicros = totals.entrySet().stream()
                .filter(entry -> entry.getKey().isFinite())
                .mapToLong(entry -> entry.getValue().micros())
                .sum();
        return new Spent(CLIENT_COST_FACTOR * clientMicros.get(), jobMicros);
    }

    void recordRequest(long nowNanos, long micros) {
        clientMicros.addAndGet(micros);
        requestNanos = nowNanos;
    }

    /** Whether work has used more than the floor in this interval. */
    synchronized boolean wasBusy() {
        return wasUsed && cpus > FLOOR_CPUS;
    }

    /** Ends some intervals and adapts the budget. */
    synchronized void advance(long elapsed, Delays.Summary delays, boolean hasWaitingRequests) {
        boolean isLate = hasWaitingRequests || delays.areManyLate();
        cpus = Math.clamp(isLate ? cpus / 2 : cpus * Math.pow(GROWTH, elapsed), FLOOR_CPUS, CEILING_SHARE * memberCpus);

        wasUsed = false;
    }
}
