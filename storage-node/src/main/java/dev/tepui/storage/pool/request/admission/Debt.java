package dev.tepui.storage.pool.request.admission;

import java.util.concurrent.TimeUnit;

/** The time that steps of background work owe, and for which they wait behind each other. Not thread-safe. */
final class Debt {
    /** Short work, such as a step on a small table, does not wait. */
    private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Bounds the effect of a step that was larger than intended. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

    private long paidUntilNanos;

    Debt(long nowNanos) {
        paidUntilNanos = nowNanos;
    }

    /** Returns the new debt in nanoseconds, which is negative while a burst is left. */
    long charge(long nowNanos, long priceNanos) {
        long debt = Math.min(Math.max(paidUntilNanos - nowNanos, -BURST_NANOS) + priceNanos, MAX_NANOS);
        paidUntilNanos = nowNanos + debt;
        return debt;
    }
}
