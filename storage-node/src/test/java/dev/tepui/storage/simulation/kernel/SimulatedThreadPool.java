package dev.tepui.storage.simulation.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** A pool of simulated threads. The JDK's pool would wait for tasks in real time. */
final class SimulatedThreadPool extends AbstractExecutorService {
    private final ThreadFactory factory;
    private final int size;
    private final int queuedMax;
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private boolean isShutdown;

    SimulatedThreadPool(ThreadFactory factory, int size, int queuedMax) {
        this.factory = factory;
        this.size = size;
        this.queuedMax = queuedMax;
    }

    @Override
    public void execute(Runnable task) {
        if (isShutdown || queue.size() >= queuedMax) {
            throw new RejectedExecutionException();
        }
        queue.add(task);
        if (threads.size() < size) {
            threads.add(factory.newThread(this::work));
            threads.getLast().start();
        }
    }

    private void work() {
        while (!queue.isEmpty()) {
            queue.remove().run();
            Thread.interrupted();
        }
        threads.remove(Thread.currentThread());
    }

    @Override
    public void shutdown() {
        isShutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        List<Runnable> dropped = List.copyOf(queue);
        queue.clear();
        threads.forEach(Thread::interrupt);
        return dropped;
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && threads.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }
}
