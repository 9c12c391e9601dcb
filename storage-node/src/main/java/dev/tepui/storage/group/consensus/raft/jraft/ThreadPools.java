package dev.tepui.storage.group.consensus.raft.jraft;

import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates named thread pools whose idle threads exit. */
public final class ThreadPools {
    private static final long IDLE_SECONDS = 30;

    private ThreadPools() {}

    /** Creates a pool that grows on demand up to {@code threadsMax} threads, and then queues tasks. */
    public static ThreadPoolExecutor pool(String name, int threadsMax) {
        Tasks tasks = new Tasks();
        return new ThreadPoolExecutor(
                0,
                threadsMax,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                tasks,
                Thread.ofPlatform().daemon().name(name + "-", 0).factory(),
                (task, pool) -> {
                    if (pool.isShutdown()) {
                        throw new RejectedExecutionException(name + " has been shut down");
                    }
                    tasks.append(task);
                    // The last threads may have just exited as idle.
                    if (pool.getPoolSize() == 0 && tasks.remove(task)) {
                        pool.execute(task);
                    }
                });
    }

    /**
     * Accepts a task only if a thread is waiting for one. Otherwise the pool starts a thread, or appends the task if it
     * is full.
     */
    private static final class Tasks extends LinkedTransferQueue<Runnable> {
        @Override
        public boolean offer(Runnable task) {
            return tryTransfer(task);
        }

        void append(Runnable task) {
            super.offer(task);
        }
    }
}
