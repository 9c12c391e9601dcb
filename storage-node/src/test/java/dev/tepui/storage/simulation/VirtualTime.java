package dev.tepui.storage.simulation;

import dev.tepui.storage.task.TaskMonitor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** A simulated clock and scheduler that jumps to the next task. Not thread-safe. */
public final class VirtualTime implements LocalScheduler {
    private record Task(long dueMillis, long order, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::order));
    private long now = 1_000;
    private long order;
    private final List<TaskMonitor> monitors = new ArrayList<>();

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        tasks.add(new Task(now + delayMillis, order++, task));
    }

    @Override
    public void register(TaskMonitor task) {
        monitors.add(task);
    }

    /** The health of the most recently started background task of that name. */
    public TaskMonitor.Health health(String task) {
        return monitors.reversed().stream()
                .map(TaskMonitor::health)
                .filter(health -> health.task().equals(task))
                .findFirst()
                .orElseThrow();
    }

    /** Runs tasks until {@code goal} holds; fails after {@code eventLimit} tasks. */
    public void runUntil(BooleanSupplier goal, int eventLimit) {
        for (int i = 0; i < eventLimit; i++) {
            if (goal.getAsBoolean()) {
                return;
            }
            Task next = tasks.poll();
            if (next == null) {
                break;
            }
            now = Math.max(now, next.dueMillis());
            next.work().run();
        }
        if (!goal.getAsBoolean()) {
            throw new AssertionError("goal not reached in " + eventLimit + " events, time " + now);
        }
    }

    /** Runs every task that is due within {@code millis}. */
    public void pass(long millis) {
        long end = now + millis;
        while (!tasks.isEmpty() && tasks.peek().dueMillis() <= end) {
            Task next = tasks.poll();
            now = Math.max(now, next.dueMillis());
            next.work().run();
        }
        now = end;
    }
}
