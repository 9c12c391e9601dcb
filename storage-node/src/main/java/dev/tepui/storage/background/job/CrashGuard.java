package dev.tepui.storage.background.job;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.task.PeriodicTask;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails jobs that crash members. Every attempt at a part is recorded in the {@link AttemptJournal}. After a crash, the
 * member reports its unfinished attempts to the catalogue before it works on those jobs again, and fails a job if
 * {@link RetryPolicy#crashLoop} detects a crash loop.
 */
public final class CrashGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CrashGuard.class);
    private static final long PERIOD_MILLIS = 250;

    private final JobScheduler.Parts parts;
    private final AttemptJournal journal;
    private final PeriodicTask reporting;

    /** Creates the guard; {@link #start} begins the reporting. */
    public CrashGuard(JobScheduler.Parts parts, AttemptJournal journal) {
        this.parts = parts;
        this.journal = journal;
        this.reporting = new PeriodicTask("job-crash-reports", PERIOD_MILLIS, parts.runner(), this::reportNext);
    }

    /** Reports the crashes of earlier processes. */
    public void start() {
        reporting.start();
    }

    /** Ends the guard in an orderly shutdown. */
    public void close() {
        reporting.close();
        journal.removeRunning();
    }

    /** Wraps the work so that its attempts are recorded. */
    public JobWork guard(JobWork work) {
        return new JobWork() {
            @Override
            public boolean isReady(Job job, int part) {
                return journal.crashed().stream().noneMatch(crash -> crash.job().equals(job.id()))
                        && work.isReady(job, part);
            }

            @Override
            public Job.Counts run(Job job, int part) throws InterruptedException {
                AttemptJournal.Entry entry =
                        journal.add(job.id(), part, parts.runner().machine().uuid());
                try {
                    return work.run(job, part);
                } finally {
                    journal.remove(entry);
                }
            }

            @Override
            public Job.Failure finish(Job job) throws InterruptedException {
                return work.finish(job);
            }
        };
    }

    private CompletionStage<Void> reportNext() {
        List<AttemptJournal.Entry> crashes = journal.crashed();
        Catalogue catalogue = parts.catalogue().get();
        // A catalogue without a version has not been read yet.
        if (crashes.isEmpty() || catalogue.version() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        AttemptJournal.Entry crash = crashes.getFirst();
        CompletionStage<?> reported = parts.groups()
                .write(Replica.CATALOGUE, new Command.NoteCrash(crash.job(), crash.attempt()))
                .thenCompose(this::failIfLooping);
        return reported.thenRun(() -> {
            LOG.warn(
                    "this member crashed during a job job={} part={}",
                    crash.job(),
                    crash.attempt().part());
            journal.remove(crash);
        });
    }

    private CompletionStage<Reply> failIfLooping(Reply reply) {
        if (reply instanceof Reply.JobIs(Job job) && RetryPolicy.crashLoop(job) != null) {
            Command fail = new Command.FinishJob(
                    job.id(), RetryPolicy.crashLoop(job), parts.poolTime().timestampMillis());
            return parts.groups().write(Replica.CATALOGUE, fail);
        }
        return CompletableFuture.completedFuture(reply);
    }
}
