package dev.tepui.storage.group.consensus.raft.jraft;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Runs tasks in a loop while they are brief, and otherwise on threads of their own. A long task would delay other
 * groups, and many brief ones would limit a large member to one CPU. Thread-safe; a race only affects timing.
 */
final class BriefTasks {
    /** About one sync of a network volume. */
    private static final long BRIEF_NANOS = 1_000_000;

    /** The mean duration covers about this many tasks. A single one may have been preempted, and counts less. */
    private static final int SAMPLES = 4;

    /** The tasks get at most one part in this many of the loop's time. */
    private static final int TIME_PARTS = 4;

    private static final long BURST_NANOS = TaskLoop.DELAY_NANOS_MAX;

    private final Executor loop;
    private final Executor threads;
    private final LongSupplier nanos;
    private volatile long usedUntilNanos;

    BriefTasks(Executor loop, Executor threads, LongSupplier nanos) {
        this.loop = loop;
        this.threads = threads;
        this.nanos = nanos;
        usedUntilNanos = nanos.getAsLong();
    }

    /** Returns an executor for a series of tasks, whose durations predict the next one's. */
    Executor newSeries() {
        return new Series();
    }

    private final class Series implements Executor {
        private volatile long meanNanos;

        @Override
        public void execute(Runnable task) {
            boolean fits = meanNanos < BRIEF_NANOS && usedUntilNanos - nanos.getAsLong() < BURST_NANOS;
            (fits ? loop : threads).execute(() -> run(task, fits));
        }

        private void run(Runnable task, boolean isInLoop) {
            long began = nanos.getAsLong();
            task.run();
            long duration = Math.min(nanos.getAsLong() - began, BURST_NANOS);
            meanNanos += (Math.min(duration, SAMPLES * BRIEF_NANOS) - meanNanos) / SAMPLES;
            if (isInLoop) {
                usedUntilNanos = began + Math.max(0, usedUntilNanos - began) + TIME_PARTS * duration;
            }
        }
    }
}
