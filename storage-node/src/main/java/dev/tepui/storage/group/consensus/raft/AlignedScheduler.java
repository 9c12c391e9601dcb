package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes the heartbeats of all groups due at the same ticks, so that they share thread wake-ups and writes to the
 * socket. JRaft does not mark them, so every task with a similar delay moves to a tick. Thread-safe.
 */
record AlignedScheduler(Scheduler delegate) implements Scheduler {
    /** The heartbeat interval for the election timeout of one second. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How late a task may run. Without it, a task that is due just before the next tick would run at once. */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Returns the delay until the next tick for a heartbeat that is not due much earlier, and otherwise its own. */
    static long alignedDelayNanos(long nowNanos, long delayNanos) {
        long untilTick = TICK_NANOS - Math.floorMod(nowNanos, TICK_NANOS);
        boolean isHeartbeat = delayNanos > TICK_NANOS / 2 && delayNanos <= TICK_NANOS;
        return isHeartbeat && untilTick <= delayNanos + SLACK_NANOS ? untilTick : delayNanos;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        long aligned = alignedDelayNanos(System.nanoTime(), unit.toNanos(delay));
        return delegate.schedule(task, aligned, TimeUnit.NANOSECONDS);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return delegate.scheduleAtFixedRate(task, initialDelay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
        return delegate.scheduleWithFixedDelay(task, initialDelay, delay, unit);
    }

    @Override
    public void shutdown() {
        delegate.shutdown();
    }
}
