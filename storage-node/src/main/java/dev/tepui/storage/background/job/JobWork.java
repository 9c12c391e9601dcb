package dev.tepui.storage.background.job;

import dev.tepui.storage.model.catalogue.Job;

/**
 * How one kind of job is done. Parts are done by the nodes that lead certain groups, on threads of their own, so these
 * methods may block. They are interrupted when the node stops, no longer leads, or the job has ended.
 *
 * <p>What fails is tried again after a pause, within the bounds of {@link RetryPolicy}, and users see the exception's
 * message. A {@link JobFailedException} ends the job at once.
 */
public interface JobWork {
    /** Whether a part can begin already. Asked often, by a thread that must not block; once true, always true. */
    default boolean isReady(Job job, int part) {
        return true;
    }

    /**
     * Does a part of a job. It may have been done before, in part or whole, and another node may be doing it right now:
     * the outcome must be the same.
     *
     * @param part from 0 to {@code job.parts() - 1}
     * @return what there was to do in this part, all of it
     */
    Job.Counts run(Job job, int part) throws InterruptedException;

    /**
     * Does what is left when all parts are done; possibly again.
     *
     * @param job has the counts of all parts
     * @return why the job has failed in spite of that; null when it has not
     */
    default Job.Failure finish(Job job) throws InterruptedException {
        return null;
    }
}
