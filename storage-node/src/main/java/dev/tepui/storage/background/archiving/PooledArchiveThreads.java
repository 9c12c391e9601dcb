package dev.tepui.storage.background.archiving;

import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Stages;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The production {@link ArchiveThreads}: one thread per lane, and two for changes. Idle threads exit. */
public final class PooledArchiveThreads implements ArchiveThreads {
    private static final int CHANGES_THREADS = 2;

    private final Map<Lane, ThreadPoolExecutor> lanes = new EnumMap<>(Lane.class);

    /** Threads are started on demand. */
    public PooledArchiveThreads() {
        for (Lane lane : Lane.values()) {
            int threads = lane == Lane.CHANGES ? CHANGES_THREADS : 1;
            String name = "archive-" + lane.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-";
            // The queue can be unbounded, because each caller has at most one task per table and group.
            ThreadPoolExecutor executor = new ThreadPoolExecutor(
                    threads,
                    threads,
                    60,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name(name, 0).factory());
            executor.allowCoreThreadTimeOut(true);
            lanes.put(lane, executor);
        }
    }

    @Override
    public void execute(Lane lane, Runnable task) {
        try {
            lanes.get(lane).execute(task);
        } catch (RejectedExecutionException stopping) {
            // Dropped during shutdown, as the interface specifies; nothing waits for the task.
        }
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        try {
            return Stages.await(stage);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new OperationalException("the member is shutting down", stopping);
        }
    }

    @Override
    public void close() {
        lanes.values().forEach(ThreadPoolExecutor::shutdownNow);
    }
}
