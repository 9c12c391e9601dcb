package dev.tepui.storage.group.consensus.raft;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads that run the queues of all Raft groups in the process. A group occupies a thread only while it has work,
 * and never waits for another group.
 *
 * <p>Waking a thread costs more than most steps of a write. A step that is known not to wait for the tasks that it
 * submits therefore runs through {@link #runStep}, and its thread runs those tasks afterwards as <em>follow-ups</em>.
 */
final class RaftThreads {
    private static final long IDLE_SECONDS = 5;
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Executor POOL = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), Worker::new);
    private static final Executor DELAYED =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private RaftThreads() {}

    private static final class Worker extends Thread {
        private final Queue<Runnable> briefFollowUps = new ArrayDeque<>();

        /** Runs after the brief ones. There is at most one, because it may take long. */
        private Runnable lastFollowUp;

        private boolean isInStep;

        Worker(Runnable loop) {
            super(loop, "raft-worker-" + NUMBERS.getAndIncrement());
            setDaemon(true);
        }

        Runnable nextFollowUp() {
            Runnable next = briefFollowUps.poll();
            if (next == null) {
                next = lastFollowUp;
                lastFollowUp = null;
            }
            return next;
        }
    }

    /** Runs a task that may block, either on another thread or after the calling step. */
    static void execute(Runnable task) {
        if (Thread.currentThread() instanceof Worker worker && worker.isInStep && worker.lastFollowUp == null) {
            worker.lastFollowUp = task;
        } else {
            start(task);
        }
    }

    /** Makes a brief task a follow-up of the calling step. Returns false if the caller is not in a step. */
    static boolean tryFollowUp(Runnable task) {
        return Thread.currentThread() instanceof Worker worker && worker.isInStep && worker.briefFollowUps.add(task);
    }

    /** Runs a step, whose follow-ups wait until the calling task returns or calls {@link #releaseFollowUps}. */
    static void runStep(Runnable step) {
        if (!(Thread.currentThread() instanceof Worker worker)) {
            step.run();
            return;
        }
        worker.isInStep = true;
        try {
            step.run();
        } finally {
            worker.isInStep = false;
        }
    }

    /** Moves the caller's follow-ups to other threads, because the caller has more work or is about to wait. */
    static void releaseFollowUps() {
        if (Thread.currentThread() instanceof Worker worker) {
            for (Runnable task = worker.nextFollowUp(); task != null; task = worker.nextFollowUp()) {
                start(task);
            }
        }
    }

    private static void start(Runnable task) {
        startOn(POOL, () -> work(task));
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
        for (Runnable task = first; task != null; task = worker.nextFollowUp()) {
            runAndReport(task);
        }
    }

    /** Runs a task, and passes its failure to the thread's handler of uncaught exceptions. */
    static void runAndReport(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            Thread current = Thread.currentThread();
            current.getUncaughtExceptionHandler().uncaughtException(current, failure);
        }
    }
}
