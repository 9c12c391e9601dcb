package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.task.ExponentialBackoff;

/**
 * The router's timeouts, retry and backoff settings, and concurrency limits.
 *
 * @param deadlineMillis the time after which a request always completes
 * @param attemptMillis the timeout of one attempt at another node
 * @param attemptsMax the maximum attempts per request, including redirects
 * @param backoff the delays while a group has no leader
 * @param callsMax the maximum number of this node's client requests in flight
 * @param callBytesMax the maximum total size of their commands
 */
public record RetryLimits(
        long deadlineMillis,
        long attemptMillis,
        int attemptsMax,
        ExponentialBackoff backoff,
        int callsMax,
        long callBytesMax) {
    /** AWS SDKs time out an attempt after 10 to 30 s. An election takes 1 to 3 s, so several fit in the deadline. */
    public static RetryLimits standard() {
        return new RetryLimits(10_000, 2_000, 64, new ExponentialBackoff(10, 400), 4_096, 48L << 20);
    }
}
