package dev.tepui.storage.simulation;

import dev.tepui.storage.pool.placement.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A scheduler on the real clock, for tests of code that blocks threads. */
public final class RealTime implements Scheduler {
    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }
}
