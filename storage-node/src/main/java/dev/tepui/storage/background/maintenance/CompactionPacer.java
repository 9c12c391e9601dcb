package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.pool.admission.BackgroundBudget;
import dev.tepui.storage.pool.admission.Costs;
import dev.tepui.storage.pool.admission.Work;
import dev.tepui.storage.pool.placement.PeriodicTask;
import dev.tepui.storage.pool.protection.Disk;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.Worker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Keeps the store's flushes and compactions within the background budget. They get half of it, and exponentially more
 * as they fall behind, so that writes never stall because of this limit.
 */
public final class CompactionPacer implements Worker {
    private static final long PERIOD_MILLIS = 200;
    private static final double BYTES_PER_CPU_SECOND = Pacer.BYTES_PER_MICRO * 1e6;
    private static final double SHARE = 0.5;
    private static final double URGENT_FACTOR = 64;

    /** The purge of the Raft log, and some commands, wait for a flush. */
    private static final double FLUSH_FACTOR = 4;

    private final Compactions compactions;
    private final Supplier<Disk> disk;
    private final BackgroundBudget budget;
    private final PeriodicTask task;

    // Accessed by one run at a time.
    private long writtenBytes;
    private double factor = Double.POSITIVE_INFINITY;

    public CompactionPacer(Compactions compactions, Supplier<Disk> disk, BackgroundRunner runner) {
        this.compactions = compactions;
        this.disk = disk;
        this.budget = runner.budget();
        // RocksDB holds the lock of its properties during some disk operations, which must not block the timer.
        Executor thread = runner.lane("compaction-pacing", 1);
        this.task = new PeriodicTask(
                "compaction-pacing",
                PERIOD_MILLIS,
                runner,
                () -> budget.isLimited() || Double.isFinite(factor)
                        ? CompletableFuture.runAsync(this::adapt, thread)
                        : CompletableFuture.completedFuture(null));
    }

    @Override
    public void start() {
        task.start();
    }

    private void adapt() {
        long written = compactions.writtenBytes();
        budget.charge(Work.COMPACTION, Costs.ofBytes(written - writtenBytes), factor);
        writtenBytes = written;
        factor = budget.isLimited() && !disk.get().nearlyLow()
                ? factorOf(compactions.backlog())
                : Double.POSITIVE_INFINITY;
        compactions.limit(
                (long) Math.min(Compactions.UNLIMITED, factor * SHARE * budget.cpus() * BYTES_PER_CPU_SECOND));
    }

    /** Returns how many times their usual share the store's flushes and compactions get. */
    static double factorOf(Compactions.Backlog backlog) {
        return backlog.urgency() >= 1
                ? Double.POSITIVE_INFINITY
                : Math.pow(URGENT_FACTOR, backlog.urgency()) * (backlog.isFlushing() ? FLUSH_FACTOR : 1);
    }

    /** Stops the task. Closing the store removes the limit. */
    @Override
    public void close() {
        task.close();
    }
}
