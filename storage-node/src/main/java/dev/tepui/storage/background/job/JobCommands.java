package dev.tepui.storage.background.job;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import java.util.concurrent.ExecutionException;

/**
 * Submits the catalogue commands of a running job. They are safe to retry, so it retries during a failover. Blocking.
 */
public record JobCommands(Groups groups, BackgroundRunner runner) {
    private static final long RETRY_TIMEOUT_MILLIS = 30_000;
    private static final long PAUSE_MILLIS = 200;

    /**
     * Returns the job after the command.
     *
     * @throws InterruptedException also if the job has ended
     */
    public Job submit(Command.OfBackups command) throws InterruptedException {
        long sinceMillis = runner.nowMillis();
        while (true) {
            try {
                Reply reply = groups.write(Replica.CATALOGUE, command)
                        .toCompletableFuture()
                        .get();
                if (reply instanceof Reply.JobIs(Job job) && job.status() == Job.Status.RUNNING) {
                    return job;
                }
                throw new InterruptedException("the job has ended");
            } catch (ExecutionException failure) {
                if (runner.nowMillis() - sinceMillis >= RETRY_TIMEOUT_MILLIS) {
                    throw new Groups.UnavailableException(
                            "cannot record the job's progress: " + FailureReason.of(failure.getCause()));
                }
                runner.pause(PAUSE_MILLIS);
            }
        }
    }
}
