package dev.tepui.storage.node;

import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.task.TaskMonitor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The production {@link Scheduler}: runs all delayed tasks of a node in real time on one daemon thread. */
final class NodeScheduler implements Scheduler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeScheduler.class);

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("scheduler").factory());

    private final Map<String, TaskMonitor> tasks = new ConcurrentSkipListMap<>();
    private final Map<String, Runnable> nextRuns = new ConcurrentHashMap<>();

    NodeScheduler() {
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long nowNanos() {
        return System.nanoTime();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        try {
            timer.schedule(() -> runLogged(task), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("discarded a task because the node is stopping");
        }
    }

    @Override
    public void scheduleRun(String task, Runnable run, long delayMillis) {
        AtomicBoolean begun = new AtomicBoolean();
        Runnable once = () -> {
            if (begun.compareAndSet(false, true)) {
                run.run();
            }
        };
        nextRuns.put(task, once);
        schedule(once, delayMillis);
    }

    /** Begins the next run of a periodic task at once. Does nothing before its start or during a run. */
    void runNow(String task) {
        Runnable next = nextRuns.get(task);
        if (next != null) {
            schedule(next, 0);
        }
    }

    @Override
    public void register(TaskMonitor task) {
        tasks.put(task.health().task(), task);
    }

    /** The health of all background tasks that have started. */
    List<TaskMonitor.Health> taskHealth() {
        return tasks.values().stream().map(TaskMonitor::health).toList();
    }

    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            LOG.error("a scheduled task failed", failure);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
