package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.PeriodicWorker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reports the state of the store and its volume to the background budget, and keeps flushes and compactions within that
 * budget. They get exponentially more as they fall behind, so that writes never stall because of this limit.
 */
public final class CompactionPacer extends PeriodicWorker {
    private static final long PERIOD_MILLIS = 200;

    /** A compaction reads each byte that it writes, and the cost of the two is that of one written byte. */
    private static final int TRANSFERS = 2;

    private static final double CPU_SHARE = 0.5;
    private static final double URGENT_FACTOR = 64;
    private static final double URGENT_CYCLES = 2.5;

    /** The purge of the Raft log, and some commands, wait for a flush. */
    private static final double FLUSH_FACTOR = 2;

    /** The rate that a backlog of one cycle gets on a congested volume. */
    private static final double DISK_FLOOR_BYTES_PER_SECOND = 10e6;

    private static final double DISK_FACTOR_PER_CYCLE = 3;

    private final Compactions compactions;
    private final SyncDelays syncs;
    private final LongSupplier clientWrites;
    private final Executor thread;
    private final Supplier<Disk> disk;
    private final BackgroundBudget budget;

    // Accessed by one run at a time.
    private long transferredBytes;
    private long appliedWrites;
    private double factor = Double.POSITIVE_INFINITY;
    private boolean isActive;

    /** @param clientWrites counts the item writes of clients that this member's replicas have applied */
    public CompactionPacer(
            Compactions compactions,
            SyncDelays syncs,
            LongSupplier clientWrites,
            Supplier<Disk> disk,
            BackgroundRunner runner) {
        super("compaction-pacing", PERIOD_MILLIS, runner);
        this.compactions = compactions;
        this.syncs = syncs;
        this.clientWrites = clientWrites;
        this.disk = disk;
        this.budget = runner.budget();
        // RocksDB holds the lock of its properties during some disk operations, which must not block the timer.
        thread = runner.lane("compaction-pacing", 1);
    }

    @Override
    protected CompletionStage<Void> round() {
        long writes = clientWrites.getAsLong();
        if (writes > appliedWrites) {
            budget.recordReplicatedWrites();
        }
        appliedWrites = writes;
        SyncDelays.Verdict verdict = syncs.poll();
        return isActive
                        || verdict != SyncDelays.Verdict.UNKNOWN
                        || budget.hasClients()
                        || compactions.transferredBytes() != transferredBytes
                ? CompletableFuture.runAsync(() -> adapt(verdict), thread)
                : CompletableFuture.completedFuture(null);
    }

    private void adapt(SyncDelays.Verdict verdict) {
        long bytes = compactions.transferredBytes() - transferredBytes;
        transferredBytes += bytes;
        Compactions.Backlog backlog = compactions.backlog();
        budget.record(Work.COMPACTION, Costs.ofBytes(bytes / TRANSFERS), factor);
        budget.recordStore(bytes, verdict, backlog.cycles());
        factor = budget.isLimited() ? cpuFactor(backlog) : Double.POSITIVE_INFINITY;
        double byCpu = factor * CPU_SHARE * budget.cpus() * TRANSFERS * Pacer.BYTES_PER_MICRO * 1e6;
        double byDisk = Math.max(budget.compactionBytesPerSecond(), diskFloor(backlog));
        // Compactions free space.
        double limit = disk.get().nearlyLow() ? Double.POSITIVE_INFINITY : Math.min(byCpu, byDisk);
        compactions.limit((long) Math.min(Compactions.UNLIMITED, limit));
        isActive = Double.isFinite(limit) || budget.dependsOnStore();
    }

    /** Returns how many times their usual share of the CPU flushes and compactions get. */
    static double cpuFactor(Compactions.Backlog backlog) {
        double urgency = Math.max(backlog.flushUrgency(), (backlog.cycles() - 1) / (URGENT_CYCLES - 1));
        return urgency >= 1
                ? Double.POSITIVE_INFINITY
                : Math.pow(URGENT_FACTOR, urgency) * (backlog.isFlushing() ? FLUSH_FACTOR : 1);
    }

    /** Returns their least bytes per second. It reaches a cloud volume's bandwidth only when clients are throttled. */
    static double diskFloor(Compactions.Backlog backlog) {
        return backlog.flushUrgency() >= 1
                ? Double.POSITIVE_INFINITY
                : DISK_FLOOR_BYTES_PER_SECOND
                        * Math.pow(DISK_FACTOR_PER_CYCLE, Math.max(backlog.cycles() - 1, 2 * backlog.flushUrgency()));
    }
}
