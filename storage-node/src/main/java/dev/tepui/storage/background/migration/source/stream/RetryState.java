package dev.tepui.storage.background.migration.source.stream;

import dev.tepui.storage.background.migration.source.SourceException;
import dev.tepui.storage.task.ExponentialBackoff;

/** The consecutive failures of a recurring request, and the backoff for its next attempt. Not thread-safe. */
final class RetryState {
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(50, 5_000);

    /** Shorter failures, such as an occasional throttled request, are not worth a report. */
    private static final long REPORT_AFTER_MILLIS = 3_000;

    private SourceException failure;
    private long sinceMillis;
    private int failures;

    /** Records a failure, and returns the backoff in milliseconds. */
    long fail(SourceException cause, long nowMillis) {
        if (failure == null) {
            sinceMillis = nowMillis;
        }
        failure = cause;
        return BACKOFF.millis(failures++);
    }

    void succeed() {
        failure = null;
        failures = 0;
    }

    /** The last failure if the request has been failing for some seconds; otherwise null. */
    SourceException problem(long nowMillis) {
        return nowMillis - sinceMillis >= REPORT_AFTER_MILLIS ? failure : null;
    }
}
