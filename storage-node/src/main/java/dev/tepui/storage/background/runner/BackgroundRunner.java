package dev.tepui.storage.background.runner;

import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.TaskMonitor;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a member's background work its threads, its clock and its budget, and stops all of it at shutdown. Work
 * proceeds in small steps and pays for each, see {@link BackgroundBudget}. Thread-safe.
 */
public final class BackgroundRunner implements Scheduler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundRunner.class);
    private static final long STOP_WITHIN_MILLIS = 2_000;
    private static final int QUEUED_TASKS_MAX = 100_000;

    private final Scheduler scheduler;
    private final BackgroundBudget budget;

    /** The long tasks in the order of their start, each with a future that completes at its end. */
    private final Map<Thread, CompletableFuture<Void>> tasks = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Weak, because the lanes of deleted sinks are never closed. A lane's threads keep it reachable. */
    private final Map<ExecutorService, String> lanes = new WeakHashMap<>();

    public BackgroundRunner(Scheduler scheduler, BackgroundBudget budget) {
        this.scheduler = scheduler;
        this.budget = budget;
    }

    /** The budget from which all steps are paid. */
    public BackgroundBudget budget() {
        return budget;
    }

    /** Starts a long task that computes, on its own thread. Interrupt the thread to stop it. */
    public Thread start(String name, Runnable task) {
        return start(body -> machine().newThread(name, body), task);
    }

    /** Like {@link #start}, for a task that mostly waits for the network. An interrupt also ends such a wait. */
    public Thread startWaiting(String name, Runnable task) {
        return start(body -> machine().newWaitingThread(name, body), task);
    }

    private Thread start(ThreadFactory threads, Runnable task) {
        Thread thread = threads.newThread(() -> {
            try {
                task.run();
            } finally {
                tasks.remove(Thread.currentThread()).complete(null);
            }
        });
        tasks.put(thread, new CompletableFuture<>());
        thread.start();
        return thread;
    }

    /**
     * Returns an executor for blocking tasks that must not wait for those of other lanes. Its threads start on demand
     * and exit when they are idle. It drops tasks during shutdown.
     */
    public Executor lane(String name, int threads) {
        ExecutorService lane = machine().newPool(name, threads, QUEUED_TASKS_MAX);
        synchronized (lanes) {
            lanes.put(lane, name);
        }
        return task -> {
            try {
                lane.execute(task);
            } catch (RejectedExecutionException rejected) {
                if (!lane.isShutdown()) {
                    throw new RejectedExecutionException("too many background tasks are queued: " + name, rejected);
                }
            }
        };
    }

    /** Blocks a task for a time on this clock. A shutdown interrupts it. */
    public void pause(long millis) throws InterruptedException {
        Stages.await(after(millis));
    }

    @Override
    public Machine machine() {
        return scheduler.machine();
    }

    @Override
    public long nowMillis() {
        return scheduler.nowMillis();
    }

    @Override
    public long nowNanos() {
        return scheduler.nowNanos();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        scheduler.schedule(task, delayMillis);
    }

    @Override
    public void scheduleRun(String task, Runnable run, long delayMillis) {
        scheduler.scheduleRun(task, run, delayMillis);
    }

    @Override
    public void register(TaskMonitor task) {
        scheduler.register(task);
    }

    /** Interrupts all work, and waits briefly for the long tasks to end. */
    @Override
    public void close() {
        synchronized (lanes) {
            // By name, so that a simulation can repeat the order.
            lanes.keySet().stream().sorted(Comparator.comparing(lanes::get)).forEach(ExecutorService::shutdownNow);
        }
        Map<Thread, CompletableFuture<Void>> running;
        synchronized (tasks) {
            running = new LinkedHashMap<>(tasks);
        }
        running.keySet().forEach(Thread::interrupt);
        try {
            machine()
                    .await(
                            CompletableFuture.allOf(running.values().toArray(CompletableFuture[]::new)),
                            STOP_WITHIN_MILLIS);
            running.forEach((thread, end) -> {
                if (!end.isDone()) {
                    LOG.info("a background task has not stopped yet task={}", thread.getName());
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
