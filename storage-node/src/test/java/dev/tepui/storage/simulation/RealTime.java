package dev.tepui.storage.simulation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A scheduler on the real clock, for tests of code that blocks threads. */
public final class RealTime implements LocalScheduler, AutoCloseable {
    private volatile boolean isClosed;

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!isClosed) {
                        task.run();
                    }
                });
    }

    /** Drops the tasks that are not due yet. */
    @Override
    public void close() {
        isClosed = true;
    }
}
