package dev.tepui.storage.task;

import java.util.concurrent.CompletableFuture;

/** A monotonic clock and delayed tasks. It is a port so that tests can control time. */
public interface Timing {
    /** Returns monotonic milliseconds, which are meaningful only as differences. */
    long nowMillis();

    /** Returns the same time with a higher resolution, if the clock has one. */
    default long nowNanos() {
        return nowMillis() * 1_000_000;
    }

    /**
     * Runs the short {@code task} once, after {@code delayMillis}. Never throws; the task is dropped during shutdown.
     */
    void schedule(Runnable task, long delayMillis);

    /** Returns a future that completes on the timer's thread after a delay. */
    default CompletableFuture<Void> after(long delayMillis) {
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        schedule(() -> elapsed.complete(null), delayMillis);
        return elapsed;
    }
}
