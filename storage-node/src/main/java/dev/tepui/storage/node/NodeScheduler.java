package dev.tepui.storage.node;

import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.TaskMonitor;
import dev.tepui.storage.task.Timing;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The {@link Scheduler} of a node. It keeps track of the health and the next run of each background task. */
final class NodeScheduler implements Scheduler {
    private final Timing timer;
    private final Machine machine;
    private final Map<String, TaskMonitor> tasks = new ConcurrentSkipListMap<>();
    private final Map<String, Runnable> nextRuns = new ConcurrentHashMap<>();

    NodeScheduler(Timing timer, Machine machine) {
        this.timer = timer;
        this.machine = machine;
    }

    @Override
    public Machine machine() {
        return machine;
    }

    @Override
    public long nowMillis() {
        return timer.nowMillis();
    }

    @Override
    public long nowNanos() {
        return timer.nowNanos();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        timer.schedule(task, delayMillis);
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
}
