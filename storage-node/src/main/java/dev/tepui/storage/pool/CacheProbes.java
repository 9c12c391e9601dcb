package dev.tepui.storage.pool;

/**
 * Decides whether a point read first tries the block cache on its event loop. A hit saves two context switches, but a
 * miss searches the store twice. A table whose recent reads have mostly missed is therefore only sampled.
 *
 * <p>The counters are hints, so threads update them without synchronization, and tables may share them.
 */
final class CacheProbes {
    static final int SAMPLE_INTERVAL = 16;
    private static final int SLOTS = 256;
    private static final int MISSES_MAX = 16;

    /** The recent misses minus the recent hits. */
    private final int[] misses = new int[SLOTS];

    private final int[] skipped = new int[SLOTS];

    /** Counts a read and returns whether it should try the cache. */
    boolean tryProbe(int table) {
        int slot = Math.floorMod(table, SLOTS);
        return misses[slot] <= MISSES_MAX / 2 || ++skipped[slot] % SAMPLE_INTERVAL == 0;
    }

    void record(int table, boolean isHit) {
        int slot = Math.floorMod(table, SLOTS);
        int next = Math.clamp(misses[slot] + (isHit ? -1 : 1), 0, MISSES_MAX);
        // Most reads change nothing, and a write would evict the line from the caches of the other CPUs.
        if (next != misses[slot]) {
            misses[slot] = next;
        }
    }
}
