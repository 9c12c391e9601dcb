package dev.tepui.storage.group.store;

/** Controls the rate at which a store flushes and compacts. Thread-safe. */
public interface Compactions {
    /** The rate that imposes no limit. */
    long UNLIMITED = 1L << 40;

    /**
     * How far the store is behind.
     *
     * @param isFlushing whether a full memtable is being written
     * @param urgency from 0, while nothing is overdue, to 1, shortly before writes would stall
     */
    record Backlog(boolean isFlushing, double urgency) {}

    /** Returns the current backlog. */
    Backlog backlog();

    /** Returns the bytes that flushes and compactions have written since the store was opened. */
    long writtenBytes();

    /** Sets the bytes that they may write per second. Flushes go first. */
    void limit(long bytesPerSecond);
}
