package dev.tepui.storage.task;

/**
 * The consecutive failures of a recurring request, and the backoff for its next attempt. Not thread-safe.
 *
 * @param <F> the kind of failure
 */
public final class RetryTracker<F> {
    /** The delays between attempts. */
    public static final ExponentialBackoff BACKOFF = new ExponentialBackoff(50, 5_000);

    /** Shorter failures, such as an occasional throttled request, are not worth a report. */
    private static final long REPORT_AFTER_MILLIS = 3_000;

    private F failure;
    private long sinceMillis;
    private long dueMillis;
    private int failures;

    /** Records a failure, and returns the longest backoff in milliseconds. */
    public long fail(F cause, long nowMillis) {
        return fail(cause, nowMillis, 1);
    }

    /** Records a failure, and returns the backoff in milliseconds for a random {@code jitter} from 0 to 1. */
    public long fail(F cause, long nowMillis, double jitter) {
        if (failure == null) {
            sinceMillis = nowMillis;
        }
        failure = cause;
        dueMillis = nowMillis + BACKOFF.withEqualJitter(failures++, jitter);
        return waitMillis(nowMillis);
    }

    /** Forgets the failures. */
    public void succeed() {
        failure = null;
        failures = 0;
    }

    /** Returns the time until the next attempt is due; 0 if it is. */
    public long waitMillis(long nowMillis) {
        return failure == null ? 0 : Math.max(0, dueMillis - nowMillis);
    }

    /** Returns the last failure if the request has been failing for some seconds; otherwise null. */
    public F problem(long nowMillis) {
        return nowMillis - sinceMillis >= REPORT_AFTER_MILLIS ? failure : null;
    }
}
