package dev.tepui.storage.background.runner;

import dev.tepui.storage.pool.admission.BackgroundBudget;
import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.task.TaskMonitor;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a member's background work its threads, its clock and its budget, and stops all of it at shutdown. Work
 * proceeds in small steps and pays for each, see {@link BackgroundBudget}. Thread-safe.
 */
public final class BackgroundRunner implements Scheduler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundRunner.class);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(2);
    private static final int IDLE_THREAD_SECONDS = 5;
    private static final int QUEUED_TASKS_MAX = 100_000;

    private final Scheduler scheduler;
    private final BackgroundBudget budget;
    private final Set<Thread> tasks = ConcurrentHashMap.newKeySet();

    /** Weak, because the lanes of deleted sinks are never closed. A lane's threads keep it reachable. */
    private final Set<ThreadPoolExecutor> lanes = Collections.newSetFromMap(new WeakHashMap<>());

    public BackgroundRunner(Scheduler scheduler, BackgroundBudget budget) {
        this.scheduler = scheduler;
        this.budget = budget;
    }

    /** Creates a runner for a process without clients, whose budget is therefore unlimited. */
    public BackgroundRunner(Scheduler scheduler) {
        this(scheduler, new BackgroundBudget(scheduler, 1));
    }

    /** The budget from which all steps are paid. */
    public BackgroundBudget budget() {
        return budget;
    }

    /** Starts a long task that computes, on its own thread. Interrupt the thread to stop it. */
    public Thread start(String name, Runnable task) {
        return start(Thread.ofPlatform().daemon().name(name), task);
    }

    /** Like {@link #start}, for a task that mostly waits for the network. An interrupt also ends such a wait. */
    public Thread startWaiting(String name, Runnable task) {
        return start(Thread.ofVirtual().name(name), task);
    }

    private Thread start(Thread.Builder builder, Runnable task) {
        Thread thread = builder.unstarted(() -> {
            try {
                task.run();
            } finally {
                tasks.remove(Thread.currentThread());
            }
        });
        tasks.add(thread);
        thread.start();
        return thread;
    }

    /**
     * Returns an executor for blocking tasks that must not wait for those of other lanes. Its threads start on demand
     * and exit when they are idle. It drops tasks during shutdown.
     */
    public Executor lane(String name, int threads) {
        ThreadPoolExecutor lane = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUED_TASKS_MAX),
                Thread.ofPlatform().daemon().name(name + "-", 0).factory(),
                (task, full) -> {
                    if (!full.isShutdown()) {
                        throw new RejectedExecutionException("too many background tasks are queued: " + name);
                    }
                });
        lane.allowCoreThreadTimeOut(true);
        synchronized (lanes) {
            lanes.add(lane);
        }
        return lane;
    }

    /** Blocks a task for a time on this clock. A shutdown interrupts it. */
    public void pause(long millis) throws InterruptedException {
        CountDownLatch elapsed = new CountDownLatch(1);
        scheduler.schedule(elapsed::countDown, millis);
        elapsed.await();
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
            lanes.forEach(ThreadPoolExecutor::shutdownNow);
        }
        List<Thread> running = List.copyOf(tasks);
        running.forEach(Thread::interrupt);
        long deadline = System.nanoTime() + STOP_WITHIN.toNanos();
        try {
            for (Thread thread : running) {
                if (!thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
                    LOG.info("a background task has not stopped yet task={}", thread.getName());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
