package dev.tepui.storage.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs a background task repeatedly, one run at a time, whatever the outcome of a run. A {@link TaskMonitor} records
 * the outcomes for metrics and logs. Configure the task before starting it.
 */
public final class PeriodicTask {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final String name;
    private final Scheduler scheduler;
    private final Supplier<CompletionStage<Void>> work;
    private final TaskMonitor monitor;

    /** Identifies the timer of the next run; null before the start and during a run. */
    private final AtomicReference<Object> timer = new AtomicReference<>();

    private volatile boolean isWoken;
    private LongSupplier delayMillis;
    private long retryDelayMillis;
    private volatile boolean closed;

    /**
     * Creates a task whose runs complete asynchronously.
     *
     * @param name the value of the metric label {@code task}: unique within the node, in kebab case
     * @param periodMillis the delay from the end of one run to the start of the next
     * @param work begins a run on the scheduler's thread, and must not block
     */
    public PeriodicTask(String name, long periodMillis, Scheduler scheduler, Supplier<CompletionStage<Void>> work) {
        this.name = name;
        this.scheduler = scheduler;
        this.work = work;
        this.monitor = new TaskMonitor(name, periodMillis, scheduler::nowMillis);
        this.delayMillis = () -> periodMillis;
    }

    /** Creates a task whose runs are short and take place on the scheduler's thread. */
    public static PeriodicTask of(String name, long periodMillis, Scheduler scheduler, Runnable work) {
        return new PeriodicTask(name, periodMillis, scheduler, () -> {
            work.run();
            return DONE;
        });
    }

    /** See {@link TaskMonitor#allowLongRuns}. */
    public PeriodicTask withLongRuns() {
        monitor.allowLongRuns();
        return this;
    }

    /** Waits at least this long after a failed run. */
    public PeriodicTask withRetryDelay(long millis) {
        retryDelayMillis = millis;
        return this;
    }

    /** Computes the delay after each run. It must not exceed the period. */
    public PeriodicTask withDelay(LongSupplier millis) {
        delayMillis = millis;
        return this;
    }

    /** Schedules the first run after one period. */
    public void start() {
        startAfter(delayMillis.getAsLong());
    }

    /** Schedules the first run after the given delay. */
    public void startAfter(long millis) {
        register();
        schedule(millis);
    }

    /**
     * Begins the next run at once, or after the current one unless that fails. Does nothing before the start.
     * Thread-safe and non-blocking.
     */
    public void wake() {
        isWoken = true;
        if (timer.getAndSet(null) != null) {
            scheduler.scheduleRun(name, this::run, 0);
        }
    }

    private void schedule(long millis) {
        Object own = new Object();
        timer.set(own);
        scheduler.scheduleRun(
                name,
                () -> {
                    if (timer.compareAndSet(own, null)) {
                        run();
                    }
                },
                millis);
    }

    /** Begins the first run on the calling thread. */
    public void startNow() {
        register();
        run();
    }

    private void register() {
        monitor.reset();
        scheduler.register(monitor);
    }

    /** Begins no further run. Failures of runs in progress are no longer reported, because shutdown causes them. */
    public void close() {
        closed = true;
    }

    /**
     * Begins a subtask that the current run does not wait for, so that one group without quorum cannot delay the
     * others. Does nothing while a subtask for the same subject is in progress.
     *
     * @param subject what the subtask works on, as {@code key=value}
     * @return completes with the subtask's result after it has succeeded; otherwise never
     */
    public <T> CompletionStage<T> fork(String subject, Supplier<CompletionStage<T>> subtask) {
        CompletableFuture<T> succeeded = new CompletableFuture<>();
        if (!closed && monitor.tryBegin(subject)) {
            DONE.thenCompose(ignored -> subtask.get()).whenComplete((result, failure) -> {
                monitor.end(subject, closed ? null : failure);
                if (failure == null) {
                    succeeded.complete(result);
                }
            });
        }
        return succeeded;
    }

    /** Returns the monitor, for subtasks that run on other threads. */
    public TaskMonitor monitor() {
        return monitor;
    }

    private void run() {
        if (closed) {
            return;
        }
        isWoken = false;
        monitor.tryBegin(TaskMonitor.MAIN);
        DONE.thenCompose(ignored -> work.get()).whenComplete((ignored, failure) -> {
            monitor.end(TaskMonitor.MAIN, closed ? null : failure);
            schedule(Math.max(delayMillis.getAsLong(), failure == null ? 0 : retryDelayMillis));
            if (isWoken && failure == null) {
                wake();
            }
        });
    }
}
