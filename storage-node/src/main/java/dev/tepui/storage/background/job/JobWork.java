package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Job;

/**
 * The implementation of one kind of job. Parts run on the leaders of particular groups, on dedicated threads, so these
 * methods may block. They are interrupted when the node stops or loses leadership, or when the job has ended.
 *
 * <p>A failure is retried with backoff, within the bounds of {@link RetryPolicy}, and users see the exception's
 * message. A {@link JobFailedException} fails the job at once.
 */
public interface JobWork {
    /** The queues of parts. A rate-limited bulk put can run for days, and must not delay a restore or an undo. */
    enum Lane {
        GENERAL,
        BULK_PUTS,
        CHANGES
    }

    /** Returns the queue in which the parts, or the final step, wait for their turn. */
    default Lane lane(boolean isFinalStep) {
        return Lane.GENERAL;
    }

    /** Returns whether a part can start. Called often, on a thread that must not block. Once true, it stays true. */
    default boolean isReady(Job job, int part) {
        return true;
    }

    /**
     * Runs one part of a job. Must be idempotent: the part may have run before, partly or fully, and another node may
     * be running it concurrently.
     *
     * @param part from 0 to {@code job.parts() - 1}
     * @return the totals of the whole part
     */
    Job.Counts run(Job job, int part) throws InterruptedException;

    /**
     * Runs the final step after all parts are done. May be called more than once.
     *
     * @param job the job with the counts of all parts
     * @return why the job has failed nevertheless; null if it succeeded
     */
    default Job.Failure finish(Job job) throws InterruptedException {
        return null;
    }
}
