package dev.tepui.storage.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A {@link Worker} that consists of one {@link PeriodicTask}. A subclass may configure the task in its constructor. */
public abstract class PeriodicWorker implements Worker {
    protected final PeriodicTask task;

    @SuppressWarnings("this-escape") // The task begins no round before the start.
    protected PeriodicWorker(String name, long periodMillis, Scheduler scheduler) {
        task = new PeriodicTask(name, periodMillis, scheduler, this::round);
    }

    /** Begins a run on the scheduler's thread, and must not block. */
    protected abstract CompletionStage<Void> round();

    @Override
    public void start() {
        task.start();
    }

    @Override
    public void close() {
        task.close();
    }

    /** A worker whose runs are short and take place on the scheduler's thread. */
    public abstract static class Polling extends PeriodicWorker {
        protected Polling(String name, long periodMillis, Scheduler scheduler) {
            super(name, periodMillis, scheduler);
        }

        protected abstract void poll();

        @Override
        protected final CompletionStage<Void> round() {
            poll();
            return CompletableFuture.completedFuture(null);
        }
    }
}
