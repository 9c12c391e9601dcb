package dev.tepui.storage.task;

import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * The wall clock, the randomness and the threads of a member. It is a port so that a simulation can make them
 * deterministic. Thread-safe.
 */
public interface Machine {
    /** Returns this machine's time, which may be wrong. Whatever deletes data by age uses the pool's clock. */
    long epochMillis();

    /** Returns a thread-safe generator, which is cryptographically strong in production. */
    Random random();

    /** Returns a random UUID. */
    UUID uuid();

    /** Returns the number of CPUs that the process may use, rounded up. */
    int processors();

    /** Returns an unstarted thread for a task that computes. */
    Thread newThread(String name, Runnable task);

    /** Like {@link #newThread}, for a task that mostly waits for the network. An interrupt also ends such a wait. */
    Thread newWaitingThread(String name, Runnable task);

    /** Returns an executor that runs each task on a {@link #newWaitingThread} of its own. */
    default Executor waitingThreads(String name) {
        return task -> newWaitingThread(name, task).start();
    }

    /**
     * Returns an executor whose threads start on demand and exit when they are idle. It rejects a task if
     * {@code queuedMax} are waiting, or if it has been shut down.
     */
    ExecutorService newPool(String name, int threads, int queuedMax);

    /** Blocks until the future completes in any way, for at most this long. Returns whether it has completed. */
    boolean await(CompletableFuture<?> future, long millis) throws InterruptedException;

    /** The total length of the pauses of this process that have ended in the period until now. */
    default long pausedNanos(long periodNanos) {
        return 0;
    }

    /** The total time that the calling thread has waited for a CPU; 0 if unknown. It costs a few system calls. */
    default long cpuWaitNanos() {
        return 0;
    }
}
