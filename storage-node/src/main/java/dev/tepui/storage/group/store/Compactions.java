package dev.tepui.storage.group.store;

/** Controls the rate at which a store flushes and compacts. Thread-safe. */
public interface Compactions {
    /** The rate that imposes no limit. */
    long UNLIMITED = 1L << 40;

    /**
     * How far the store is behind.
     *
     * @param isFlushing whether a full memtable is being written
     * @param flushUrgency from 0 to 1, shortly before writes would wait for that flush
     * @param cycles the compactions that are due. A cycle is the work that one full level 0 causes in all levels, so a
     *     store that keeps up has at most one, whatever its size
     */
    record Backlog(boolean isFlushing, double flushUrgency, double cycles) {
        public static final Backlog NONE = new Backlog(false, 0, 0);
    }

    /** Returns the current backlog. */
    Backlog backlog();

    /**
     * Returns the bytes that flushes and compactions have read and written since the store was opened. Non-blocking.
     */
    long transferredBytes();

    /** Sets the bytes that they may read and write per second. Flushes go first. */
    void limit(long bytesPerSecond);
}
