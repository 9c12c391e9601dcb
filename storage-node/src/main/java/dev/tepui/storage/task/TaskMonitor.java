package dev.tepui.storage.task;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tracks when a background task last succeeded, and logs its failures. A run that finds nothing to do is a success.
 *
 * <p>A task may start subtasks that outlive its run, such as one for each replication group. The task then counts as
 * successful only up to the time at which its oldest unfinished or failing subtask began. Thread-safe.
 */
public final class TaskMonitor {
    /** The subject of the task's own runs, as opposed to those of its subtasks. */
    public static final String MAIN = "";

    /** How long a task may go without success beyond its period. Elections and restarts take much less. */
    private static final long GRACE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** A failed subtask that is not retried for this long beyond the period is obsolete, as after a leader change. */
    private static final long OBSOLETE_MILLIS = Duration.ofMinutes(2).toMillis();

    /** How long one run of a long-running task may take before it counts as hung. */
    private static final long LONG_RUN_MILLIS = Duration.ofHours(24).toMillis();

    /**
     * A task's health.
     *
     * @param successAgeMillis the time since the last success, or since the task was created
     * @param maxSuccessAgeMillis the age above which the task counts as stalled
     */
    public record Health(
            String task,
            long successAgeMillis,
            long maxSuccessAgeMillis,
            long expectedFailures,
            long unexpectedFailures) {
        /** Whether the task hangs or keeps failing. */
        public boolean isStalled() {
            return successAgeMillis > maxSuccessAgeMillis;
        }
    }

    /** Work that has not succeeded since {@code sinceMillis}. Its last run began or failed at {@code changedMillis}. */
    private record Pending(long sinceMillis, boolean running, long changedMillis) {}

    private final String task;
    private final long periodMillis;
    private final LongSupplier monotonicMillis;
    private final TaskFailureLog log;
    private final Map<String, Pending> pending = new HashMap<>();
    private long longRunMillis;
    private long expectedFailures;
    private long unexpectedFailures;

    /**
     * Creates the monitor.
     *
     * @param task the value of the metric label {@code task}, in kebab case
     * @param periodMillis the longest pause between two successful runs
     */
    public TaskMonitor(String task, long periodMillis, LongSupplier monotonicMillis) {
        this.task = task;
        this.periodMillis = periodMillis;
        this.monotonicMillis = monotonicMillis;
        this.log = new TaskFailureLog(task, monotonicMillis);
        reset();
    }

    /** Counts the age of the last success from now. */
    public synchronized void reset() {
        long now = monotonicMillis.getAsLong();
        pending.put(MAIN, new Pending(now, false, now));
    }

    /** Declares that one run may take hours, because its duration depends on the amount of data. */
    public synchronized void allowLongRuns() {
        longRunMillis = LONG_RUN_MILLIS;
    }

    /** Performs one blocking run and records its outcome. Never throws a RuntimeException. */
    public void run(Runnable work) {
        run(MAIN, work, failure -> {});
    }

    /** Performs one blocking run of a subtask, records its outcome, and passes a failure to {@code onFailure}. */
    public void run(String subject, Runnable work, Consumer<RuntimeException> onFailure) {
        tryBegin(subject);
        try {
            work.run();
            end(subject, null);
        } catch (RuntimeException failure) {
            end(subject, failure);
            onFailure.accept(failure);
        }
    }

    /**
     * Records that a run begins. Returns false if a run for the same subject is still in progress.
     *
     * @param subject {@link #MAIN}, or what a subtask works on as {@code key=value}
     */
    public synchronized boolean tryBegin(String subject) {
        Pending before = pending.get(subject);
        if (before != null && before.running()) {
            return false;
        }
        long now = monotonicMillis.getAsLong();
        boolean isNew = before == null || isObsolete(subject, before, now);
        pending.put(subject, new Pending(isNew ? now : before.sinceMillis(), true, now));
        return true;
    }

    /** Records the end of the run that {@link #tryBegin} began. */
    public synchronized void end(String subject, Throwable failureOrNull) {
        long now = monotonicMillis.getAsLong();
        if (failureOrNull != null) {
            pending.computeIfPresent(subject, (same, run) -> new Pending(run.sinceMillis(), false, now));
            countAndLog(subject, failureOrNull);
        } else if (subject.equals(MAIN)) {
            reset();
        } else {
            pending.remove(subject);
        }
        if (subject.equals(MAIN)) {
            pending.entrySet().removeIf(entry -> isObsolete(entry.getKey(), entry.getValue(), now));
        }
    }

    private void countAndLog(String subject, Throwable failure) {
        if (TaskFailureLog.isExpected(failure)) {
            expectedFailures++;
        } else {
            unexpectedFailures++;
        }
        log.log(subject, failure);
    }

    private boolean isObsolete(String subject, Pending work, long now) {
        return !subject.equals(MAIN) && !work.running() && now - work.changedMillis() > periodMillis + OBSOLETE_MILLIS;
    }

    /** The number of subtasks in progress. */
    public synchronized long runningSubtasks() {
        return pending.entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(MAIN) && entry.getValue().running())
                .count();
    }

    /** The health of the run or subtask that is closest to being stalled. */
    public synchronized Health health() {
        long now = monotonicMillis.getAsLong();
        long age = 0;
        long allowance = 0;
        for (Pending work : pending.values()) {
            // Only the current run extends the limit, so a long-running task that fails quickly is noticed quickly.
            long runMillis = work.running() ? Math.min(now - work.changedMillis(), longRunMillis) : 0;
            if (now - work.sinceMillis() - runMillis >= age - allowance) {
                age = now - work.sinceMillis();
                allowance = runMillis;
            }
        }
        return new Health(task, age, periodMillis + GRACE_MILLIS + allowance, expectedFailures, unexpectedFailures);
    }
}
