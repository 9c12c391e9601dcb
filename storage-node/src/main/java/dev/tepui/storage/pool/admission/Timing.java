package dev.tepui.storage.pool.admission;

/** A monotonic clock and delayed tasks. It is a port so that tests can control time. */
public interface Timing {
    /** Returns monotonic milliseconds, which are meaningful only as differences. */
    long nowMillis();

    /** Returns the same time with a higher resolution, if the clock has one. */
    default long nowNanos() {
        return nowMillis() * 1_000_000;
    }

    /**
     * Returns the share of the time since the last call in which the CPUs were busy: those of the container if it has a
     * limit, and otherwise those of the machine. Negative if that is unknown. It may read files.
     */
    default double cpuLoad() {
        return -1;
    }

    /**
     * Runs the short {@code task} once, after {@code delayMillis}. Never throws; the task is dropped during shutdown.
     */
    void schedule(Runnable task, long delayMillis);
}
