package dev.tepui.storage.simulation;

import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Like {@link VirtualTime}, for code on several threads. Tasks run on the thread that lets time pass. */
public final class ManualTime implements LocalScheduler {
    private record Task(long dueMillis, Runnable work) {}

    private final Queue<Task> tasks = new PriorityBlockingQueue<>(1, Comparator.comparingLong(Task::dueMillis));
    private final AtomicLong now = new AtomicLong();

    @Override
    public long nowMillis() {
        return now.get();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        tasks.add(new Task(now.get() + delayMillis, task));
    }

    /** Runs every task that is due within {@code millis}. Call from one thread. */
    public void pass(long millis) {
        for (long i = 0; i < millis; i++) {
            long time = now.incrementAndGet();
            while (!tasks.isEmpty() && tasks.peek().dueMillis() <= time) {
                tasks.remove().work().run();
            }
        }
    }
}
