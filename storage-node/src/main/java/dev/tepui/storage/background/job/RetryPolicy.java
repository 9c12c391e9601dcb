package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.task.ExponentialBackoff;
import java.util.Map;
import java.util.stream.Collectors;

/** Decides when a failed part of a job runs again, and when the job fails instead. Pure. */
public final class RetryPolicy {
    static final ExponentialBackoff BACKOFF = new ExponentialBackoff(1_000, 60_000);

    /**
     * How long a part may wait for the object store, for a quorum or for the archive. A job that never ends would pin
     * old archive files and block splits.
     */
    public static final long OUTAGE_MAX_MILLIS = 3_600_000;

    /** A failure that is not an outage is unlikely to go away. */
    private static final int UNEXPECTED_FAILURES_MAX = 5;

    /** One crash may have any cause. A second one during the same part is blamed on the part. */
    private static final int CRASHES_MAX = 2;

    private RetryPolicy() {}

    /** The backoff after that many consecutive failures, at least one. */
    static long pauseMillis(int failures) {
        return BACKOFF.millis(failures - 1);
    }

    /** Whether a part that has failed that often in a row, and for that long, fails its job. */
    static boolean isExhausted(int failures, long failingMillis, boolean isExpected) {
        return failingMillis >= OUTAGE_MAX_MILLIS || !isExpected && failures >= UNEXPECTED_FAILURES_MAX;
    }

    /** A job waits for its tenant's storage quota without a limit, unless the other tenants need a split. */
    static boolean endsWaitForQuota(long waitingMillis, boolean needsSplit) {
        return needsSplit && waitingMillis >= OUTAGE_MAX_MILLIS;
    }

    /** The failure of a job whose part keeps killing members; null if no part does. */
    static Job.Failure crashLoop(Job job) {
        Map<Integer, Long> crashes =
                job.crashes().stream().collect(Collectors.groupingBy(Job.Attempt::part, Collectors.counting()));
        return crashes.values().stream().anyMatch(count -> count >= CRASHES_MAX)
                ? new Job.Failure(
                        "MemberCrashed",
                        "Members crashed twice while they processed the same part of this job, so it is not retried."
                                + " Check the members' logs and memory limit, then start the job again.")
                : null;
    }
}
