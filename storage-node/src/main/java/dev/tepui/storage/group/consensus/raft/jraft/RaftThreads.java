package dev.tepui.storage.group.consensus.raft.jraft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads of all Raft groups in the process. There are as many as there are running tasks. */
public final class RaftThreads {
    /** The Raft loop. It runs the brief steps of replication: appending to a log in memory, and handling messages. */
    public static final TaskLoop STEPS = new TaskLoop();

    private static final long IDLE_SECONDS = 5;
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Executor POOL = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), Worker::new);
    private static final Executor DELAYED =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private RaftThreads() {}

    private static final class Worker extends Thread {
        private Runnable next;

        Worker(Runnable loop) {
            super(loop, "raft-worker-" + NUMBERS.getAndIncrement());
            setDaemon(true);
        }
    }

    /** Runs a task, which may block, on a thread of its own. */
    public static void execute(Runnable task) {
        startOn(POOL, () -> work(task));
    }

    /** Like {@link #execute}, for a caller whose own task is about to return. Reusing its thread saves a wake-up. */
    static void continueWith(Runnable task) {
        if (Thread.currentThread() instanceof Worker worker && worker.next == null) {
            worker.next = task;
        } else {
            execute(task);
        }
    }

    static void startOn(Executor threads, Runnable task) {
        try {
            threads.execute(task);
        } catch (OutOfMemoryError noThread) {
            // The OS cannot create a thread right now. Retry, because no other caller would start this task.
            DELAYED.execute(() -> startOn(threads, task));
        }
    }

    private static void work(Runnable first) {
        Worker worker = (Worker) Thread.currentThread();
        for (Runnable task = first; task != null; task = worker.next) {
            worker.next = null;
            runAndReport(task);
        }
    }

    /** Runs a task, and passes its failure to the thread's handler of uncaught exceptions. */
    public static void runAndReport(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            Thread current = Thread.currentThread();
            current.getUncaughtExceptionHandler().uncaughtException(current, failure);
        }
    }
}
