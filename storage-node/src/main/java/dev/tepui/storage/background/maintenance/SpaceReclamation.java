package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Reclaims the disk space of deleted data on this member, on a dedicated thread. */
public final class SpaceReclamation implements Worker {
    private static final long PERIOD_MILLIS = 2_000;

    /** Delay between two steps, during which the free space is measured again. */
    private static final long STEP_MILLIS = 200;

    private final PeriodicTask task;
    private volatile boolean busy;

    public SpaceReclamation(Store store, Supplier<Disk> disk, BackgroundRunner runner) {
        Executor thread = runner.lane("space-reclamation", 1);
        Runnable step = () -> {
            Disk now = disk.get();
            busy = store.reclaimSpace(now.low(), now.freeBytes());
        };
        task = new PeriodicTask(
                        "space-reclamation", PERIOD_MILLIS, runner, () -> CompletableFuture.runAsync(step, thread))
                .withDelay(() -> busy ? STEP_MILLIS : PERIOD_MILLIS)
                .withRetryDelay(PERIOD_MILLIS)
                .withLongRuns();
    }

    @Override
    public void start() {
        task.start();
    }

    /** Stops the task. Closing the store cancels a compaction in progress. */
    @Override
    public void close() {
        task.close();
    }
}
