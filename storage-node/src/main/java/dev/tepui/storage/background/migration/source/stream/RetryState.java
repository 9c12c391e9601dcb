package dev.tepui.storage.background.migration.source.stream;

import dev.tepui.storage.background.migration.source.SourceException;

/** The consecutive failures of a recurring request, and the backoff for its next attempt. Not thread-safe. */
final class RetryState {
    private static final long FIRST_BACKOFF_MILLIS = 50;
    private static final long BACKOFF_MAX_MILLIS = 5_000;

    /** Shorter failures, such as an occasional throttled request, are not worth a report. */
    private static final long REPORT_AFTER_MILLIS = 3_000;

    private SourceException failure;
    private long sinceMillis;
    private long backoffMillis;

    /** Records a failure, and returns the backoff in milliseconds. */
    long fail(SourceException cause, long nowMillis) {
        if (failure == null) {
            sinceMillis = nowMillis;
        }
        failure = cause;
        backoffMillis = Math.clamp(2 * backoffMillis, FIRST_BACKOFF_MILLIS, BACKOFF_MAX_MILLIS);
        return backoffMillis;
    }

    void succeed() {
        failure = null;
        backoffMillis = 0;
    }

    /** The last failure if the request has been failing for some seconds; otherwise null. */
    SourceException problem(long nowMillis) {
        return nowMillis - sinceMillis >= REPORT_AFTER_MILLIS ? failure : null;
    }
}
