package dev.tepui.storage.task;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A FIFO semaphore that limits how many asynchronous tasks run at once. A queued task has not allocated any memory yet.
 * Thread-safe and non-blocking.
 */
public final class AsyncSemaphore {
    private final int permits;
    private final Executor executor;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int busy;

    /**
     * Creates a semaphore with all permits free.
     *
     * @param executor starts each task
     */
    public AsyncSemaphore(int atOnce, Executor executor) {
        this.permits = atOnce;
        this.executor = executor;
    }

    /** Starts the task as soon as a permit is free, and completes with its result. */
    public <T> CompletionStage<T> submit(Supplier<CompletionStage<T>> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Runnable turn = () -> begin(work, done);
        synchronized (this) {
            if (busy == permits) {
                waiting.add(turn);
                return done;
            }
            busy++;
        }
        executor.execute(turn);
        return done;
    }

    private <T> void begin(Supplier<CompletionStage<T>> work, CompletableFuture<T> done) {
        CompletionStage<T> begun;
        try {
            begun = work.get();
        } catch (RuntimeException failure) {
            begun = CompletableFuture.failedFuture(failure);
        }
        begun.whenComplete((result, failure) -> {
            next();
            if (failure == null) {
                done.complete(result);
            } else {
                done.completeExceptionally(failure);
            }
        });
    }

    private void next() {
        Runnable turn;
        synchronized (this) {
            turn = waiting.poll();
            if (turn == null) {
                busy--;
            }
        }
        if (turn != null) {
            executor.execute(turn);
        }
    }
}
