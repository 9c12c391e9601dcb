package dev.tepui.storage.node;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Compares the store's index and filter blocks with the cache. It polls, because the store may wait for the disk. */
final class IndexMemoryMeter {
    private static final long PERIOD_MILLIS = 60_000;

    private final MemoryBudget memory;
    private final LongSupplier indexBytes;
    private volatile NodeStatus.IndexMemory latest;

    IndexMemoryMeter(MemoryBudget memory, LongSupplier indexBytes) {
        this.memory = memory;
        this.indexBytes = indexBytes;
    }

    PeriodicTask task(Scheduler scheduler) {
        Executor thread = scheduler.machine().waitingThreads("index-meter");
        return new PeriodicTask(
                "index-measuring", PERIOD_MILLIS, scheduler, () -> CompletableFuture.runAsync(this::measure, thread));
    }

    private void measure() {
        long bytes = indexBytes.getAsLong();
        latest = new NodeStatus.IndexMemory(bytes, memory.indexCapacityBytes(), memory.totalForIndexes(bytes));
    }

    /** Empty until the first measurement. */
    Optional<NodeStatus.IndexMemory> latest() {
        return Optional.ofNullable(latest);
    }
}
