package dev.tepui.storage.background.job;

import dev.tepui.storage.background.job.JobWork.Lane;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.TaskFailureLog;
import dev.tepui.storage.task.Worker;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the job parts that belong to the groups this node leads, a few at a time. On the catalogue's leader, it also
 * finishes jobs whose parts are all done and deletes old job records. After a leader change, two nodes may run the same
 * part.
 */
public final class JobScheduler implements Worker {
    /**
     * The scheduler's dependencies.
     *
     * @param leads whether this node leads a group
     * @param needsSplit whether a group should be split, which running jobs prevent
     */
    public record Parts(
            Groups groups,
            Supplier<Catalogue> catalogue,
            IntPredicate leads,
            PoolTime poolTime,
            BackgroundRunner runner,
            BooleanSupplier needsSplit) {}

    private static final Logger LOG = LoggerFactory.getLogger(JobScheduler.class);
    private static final long PERIOD_MILLIS = 250;

    /** The limit for each {@link Lane}. A task uses tens of MiB and up to one CPU. */
    private static final int TASKS_MAX = 2;

    private static final Job.Failure QUEUED =
            new Job.Failure("Queued", "a member is busy with other jobs, and starts this one when one of them ends");

    /** A unit of work for this node: a part, or the final step (part -1) after all parts are done. */
    private record Task(String job, int part) {
        static final int END = -1;
    }

    /** A task in progress. */
    private record Running(Thread thread, Lane lane, Account account) {}

    /**
     * The backoff of a task that has failed repeatedly since {@code sinceMillis}; it waits until {@code untilMillis}.
     *
     * @param records the task's {@link Job#checkpointedRecords} at its last failure
     */
    private record Backoff(int failures, long sinceMillis, long untilMillis, long records) {}

    private final Parts parts;
    private final Map<Class<? extends Job.Work>, JobWork> works;
    private final PeriodicTask rounds;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Map<Task, Running> running = new ConcurrentHashMap<>();
    private final Map<Task, Backoff> pauses = new ConcurrentHashMap<>();
    private final Map<Task, String> waiting = new ConcurrentHashMap<>();

    /** When each account last had a task started, as a value of {@link #starts}. Guarded by this. */
    private final Map<Account, Long> startedAt = new HashMap<>();

    private long starts;

    /**
     * Creates the scheduler; {@link #start} starts it. {@code works} may grow until then, and jobs of a kind that it
     * lacks are ignored.
     */
    public JobScheduler(Parts parts, Map<Class<? extends Job.Work>, JobWork> works) {
        this.parts = parts;
        this.works = works;
        this.rounds = new PeriodicTask("jobs", PERIOD_MILLIS, parts.runner(), this::round);
    }

    @Override
    public void start() {
        rounds.start();
    }

    /** Stops starting tasks. The runner stops those in progress. */
    @Override
    public void close() {
        rounds.close();
        closed.complete(null);
    }

    private CompletionStage<Void> round() {
        Catalogue catalogue = parts.catalogue().get();
        List<Task> wanted = assignedTasks(catalogue);
        running.forEach((task, run) -> {
            if (!wanted.contains(task)) {
                run.thread().interrupt();
            }
        });
        pauses.keySet().retainAll(wanted);
        waiting.keySet().retainAll(wanted);
        beginSome(catalogue, wanted);
        return parts.leads().test(Replica.CATALOGUE)
                ? deleteExpiredJobs(catalogue)
                : CompletableFuture.completedFuture(null);
    }

    private List<Task> assignedTasks(Catalogue catalogue) {
        return catalogue.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING
                        && works.containsKey(job.work().getClass()))
                .flatMap(job -> tasks(job).stream())
                .toList();
    }

    /** Starts queued tasks without waiting for the next round. */
    private void startQueuedTasks() {
        Catalogue catalogue = parts.catalogue().get();
        beginSome(catalogue, assignedTasks(catalogue));
    }

    private synchronized void beginSome(Catalogue catalogue, List<Task> wanted) {
        if (closed.isDone()) {
            return;
        }
        long now = parts.runner().nowMillis();
        Set<String> queued = new HashSet<>();
        startedAt.keySet().removeIf(account -> !catalogue.tenants().isActive(account));
        // Accounts take turns.
        Comparator<Task> byTurn = Comparator.comparing(
                task -> startedAt.getOrDefault(catalogue.jobs().get(task.job()).account(), 0L));
        for (Task task : wanted.stream().sorted(byTurn).toList()) {
            Job job = catalogue.jobs().get(task.job());
            Backoff pause = pauses.get(task);
            if (running.containsKey(task) || pause != null && pause.untilMillis() > now) {
                continue;
            }
            if (!hasRoom(job, task)) {
                reportWaiting(task, "this member is running the maximum number of parts");
                if (job.failure() == null && !runsPartOf(job) && isReady(job, task)) {
                    queued.add(job.id());
                }
            } else if (!isReady(job, task)) {
                reportWaiting(task, "its input is not complete yet");
            } else {
                waiting.remove(task);
                begin(job, task);
            }
        }
        queued.forEach(this::reportQueued);
    }

    /** The next round repeats a write that has failed. */
    private void reportQueued(String job) {
        parts.groups()
                .write(Replica.CATALOGUE, new Command.HoldUpJob(job, QUEUED))
                .exceptionally(failure -> {
                    LOG.debug("cannot mark a job as queued job={} reason={}", job, FailureText.of(failure));
                    return null;
                });
    }

    private boolean runsPartOf(Job job) {
        return running.keySet().stream().anyMatch(task -> task.job().equals(job.id()));
    }

    private void reportWaiting(Task task, String reason) {
        if (!reason.equals(waiting.put(task, reason))) {
            LOG.info("job is waiting job={} part={} reason={}", task.job(), task.part(), reason);
        }
    }

    /** The tasks of a stopped job are short, and a cancellation must not wait for other jobs. */
    private boolean hasRoom(Job job, Task task) {
        Lane lane = laneOf(job, task);
        // A task is never preempted, so a tenant always leaves room for another account.
        boolean hasItsShare = job.account().isTenant()
                && running.values().stream()
                        .anyMatch(run -> run.lane() == lane && run.account().equals(job.account()));
        boolean mustWait = hasItsShare || job.work().runsPartsInTurn() && runsPartOf(job);
        return job.stopReason() != null
                || !mustWait
                        && running.values().stream()
                                        .filter(run -> run.lane() == lane)
                                        .count()
                                < TASKS_MAX;
    }

    private Lane laneOf(Job job, Task task) {
        return works.get(job.work().getClass()).lane(task.part() == Task.END);
    }

    private List<Task> tasks(Job job) {
        if (job.done().size() == job.parts()) {
            return parts.leads().test(Replica.CATALOGUE) ? List.of(new Task(job.id(), Task.END)) : List.of();
        }
        int groups = parts.groups().count();
        return IntStream.range(0, job.parts())
                .filter(part -> !job.done().contains(part) && parts.leads().test(part % groups))
                .mapToObj(part -> new Task(job.id(), part))
                .toList();
    }

    private boolean isReady(Job job, Task task) {
        return task.part() == Task.END || works.get(job.work().getClass()).isReady(job, task.part());
    }

    private void begin(Job job, Task task) {
        Thread thread = parts.runner().start("job-" + job.id() + "-" + task.part(), () -> run(job, task));
        running.put(task, new Running(thread, laneOf(job, task), job.account()));
        startedAt.put(job.account(), ++starts);
    }

    private void run(Job job, Task task) {
        try {
            if (QUEUED.equals(job.failure())) {
                report(new Command.HoldUpJob(job.id(), null));
            }
            Command outcome = attempt(job, task);
            if (job.failure() != null && outcome instanceof Command.FinishPart) {
                report(new Command.HoldUpJob(job.id(), null));
            }
            finish(task, outcome);
        } catch (InterruptedException stopped) {
            LOG.info("job interrupted; the current leader will resume it job={} part={}", job.id(), task.part());
        } catch (RuntimeException failure) {
            if (Thread.interrupted()) {
                LOG.info("job interrupted; the current leader will resume it job={} part={}", job.id(), task.part());
            } else {
                backOff(job, task, failure);
            }
        } finally {
            end(task);
            parts.runner().schedule(this::startQueuedTasks, 0);
        }
    }

    /** Synchronized, because a short task may end before {@link #begin} has recorded it. */
    private synchronized void end(Task task) {
        running.remove(task);
    }

    private void finish(Task task, Command outcome) throws InterruptedException {
        report(outcome);
        // Do not rerun the task before this node's catalogue shows the result.
        pauses.put(task, new Backoff(0, 0, parts.runner().nowMillis() + RetryPolicy.BACKOFF.maxMillis(), 0));
    }

    /** Runs the task and returns the command that reports its outcome to the catalogue. */
    private Command attempt(Job job, Task task) throws InterruptedException {
        JobWork work = works.get(job.work().getClass());
        try {
            if (task.part() == Task.END) {
                Job.Failure failure = work.finish(job);
                LOG.info("job finished job={} failure={}", job.id(), failure == null ? "none" : failure.code());
                return new Command.FinishJob(job.id(), failure, parts.poolTime().timestampMillis());
            }
            return new Command.FinishPart(job.id(), task.part(), work.run(job, task.part()));
        } catch (JobFailedException failure) {
            return abort(job, task, failure);
        } catch (RuntimeException failure) {
            JobFailedException fatal = Thread.currentThread().isInterrupted() ? null : fatal(task, failure);
            if (fatal == null) {
                throw failure;
            }
            return abort(job, task, fatal);
        }
    }

    /** The failure of the whole job; null if the task is to be retried. */
    private JobFailedException fatal(Task task, RuntimeException failure) {
        if (failure instanceof ObjectStoreException store && store.kind() == ObjectStoreException.Kind.DAMAGED) {
            return new JobFailedException(Job.Failure.DAMAGED_ARCHIVE, failure.getMessage(), failure);
        }
        Backoff next = nextPause(task);
        long failingMillis = parts.runner().nowMillis() - next.sinceMillis();
        if (failure instanceof Groups.QuotaExceededException) {
            return RetryPolicy.endsWaitForQuota(
                            failingMillis, parts.needsSplit().getAsBoolean())
                    ? new JobFailedException(
                            Job.Failure.QUOTA_EXCEEDED,
                            "The job has waited an hour for the storage quota, "
                                    + "and was aborted because it kept the pool from"
                                    + " growing. Start it again when the namespace has room",
                            failure)
                    : null;
        }
        return RetryPolicy.isExhausted(next.failures(), failingMillis, TaskFailureLog.isExpected(failure))
                ? new JobFailedException(
                        "RetriesExhausted",
                        "The job failed " + next.failures() + " times in a row. The last error was: "
                                + FailureReason.of(failure),
                        failure)
                : null;
    }

    /** The pause after one more failure of a task. Failures before the task's latest checkpoint do not count. */
    private Backoff nextPause(Task task) {
        long now = parts.runner().nowMillis();
        Backoff last = pauses.get(task);
        Job job = parts.catalogue().get().jobs().get(task.job());
        long records = job == null ? 0 : job.checkpointedRecords(task.part());
        int failures = last == null || last.records() != records ? 1 : last.failures() + 1;
        return new Backoff(
                failures, failures == 1 ? now : last.sinceMillis(), now + RetryPolicy.pauseMillis(failures), records);
    }

    private Command abort(Job job, Task task, JobFailedException failure) {
        LOG.warn(
                "job aborted job={} part={} reason={}",
                job.id(),
                task.part(),
                failure.getMessage(),
                failure.getCause());
        return new Command.FinishJob(
                job.id(), failure.failure(), parts.poolTime().timestampMillis());
    }

    private void backOff(Job job, Task task, RuntimeException failure) {
        Backoff pause = nextPause(task);
        pauses.put(task, pause);
        LOG.warn(
                "job failed and will be retried job={} part={} backoffMillis={} reason={}",
                job.id(),
                task.part(),
                RetryPolicy.pauseMillis(pause.failures()),
                FailureReason.of(failure),
                TaskFailureLog.isExpected(failure) ? null : failure);
        Job.Failure reason = new Job.Failure(code(failure), FailureReason.of(failure));
        if (!Objects.equals(reason, job.failure())) {
            parts.groups().write(Replica.CATALOGUE, new Command.HoldUpJob(job.id(), reason));
        }
    }

    private static String code(RuntimeException failure) {
        if (failure instanceof ObjectStoreException store) {
            return store.kind().name();
        }
        if (failure instanceof Groups.QuotaExceededException) {
            return Job.Failure.QUOTA_EXCEEDED;
        }
        return TaskFailureLog.isExpected(failure) ? "ServiceUnavailable" : "InternalServerError";
    }

    /**
     * Retries until the catalogue accepts the command, so that finished work is not repeated while the catalogue has no
     * leader.
     */
    private void report(Command command) throws InterruptedException {
        while (true) {
            try {
                parts.groups()
                        .write(Replica.CATALOGUE, command)
                        .toCompletableFuture()
                        .get();
                return;
            } catch (ExecutionException failure) {
                LOG.info(
                        "cannot record a job's progress in the catalogue; retrying reason={}",
                        failure.getCause().toString());
                if (parts.runner().machine().await(closed, RetryPolicy.BACKOFF.minMillis())) {
                    return;
                }
            }
        }
    }

    private CompletionStage<Void> deleteExpiredJobs(Catalogue catalogue) {
        List<String> old = catalogue.jobs().values().stream()
                .filter(job ->
                        JobRetention.isExpired(job, catalogue, parts.poolTime().timestampMillis()))
                .map(Job::id)
                .toList();
        return old.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : parts.groups()
                        .write(Replica.CATALOGUE, new Command.ForgetJobs(old))
                        .thenApply(reply -> null);
    }
}
