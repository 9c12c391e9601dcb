package dev.tepui.storage.pool.request.placement;

import java.util.OptionalLong;

/**
 * The pool's time in epoch milliseconds. Deleting by age is unsafe both when the current time is too late and when the
 * stored time was too early, so each use chooses its reading. {@code Scheduler} has the monotonic time, and its machine
 * has the member's own clock. Thread-safe.
 */
public interface PoolTime {
    /**
     * The time that decides what is old. It is never ahead of a majority of the known clocks. Empty while fewer than a
     * majority of the cell's clocks are known: just after the start, or after ten minutes of a network partition.
     */
    OptionalLong millis();

    /** Like {@link #millis}, but 0 while the time is unknown, so that nothing counts as old. */
    default long millisOrZero() {
        return millis().orElse(0);
    }

    /**
     * The best estimate, for times that are stored. While the clocks have no majority, it continues from its last value
     * on the monotonic clock. Empty only until a majority of the clocks agrees for the first time.
     */
    OptionalLong estimateMillis();

    /** Like {@link #estimateMillis}, but throws, because a backup, export or table would wait for a future time. */
    default long agreedMillis() {
        return estimateMillis()
                .orElseThrow(() -> new Groups.UnavailableException("a majority of the clocks has not agreed yet"));
    }

    /** Like {@link #estimateMillis}, but falls back to a single clock. Never use it to decide what is old. */
    long timestampMillis();
}
