package dev.tepui.storage.simulation.archiving;

import dev.tepui.storage.background.archiving.ArchiveThreads;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * Deterministic cooperative threads. They really block, but only one runs at a time and never concurrently with the
 * test thread; a thread that waits yields control. Every run is therefore identical.
 */
final class SimulatedThreads implements ArchiveThreads {
    /** Aborts the work in progress when the node has stopped. */
    private static final class StoppedException extends RuntimeException {}

    private final class Task {
        private final Semaphore goOn = new Semaphore(0);
        private final Semaphore transferred = new Semaphore(0);
        private final Runnable work;

        Task(Runnable work) {
            this.work = work;
        }

        void begin() {
            Thread.ofVirtual().start(() -> {
                CURRENT.set(this);
                try {
                    work.run();
                } catch (StoppedException stopped) {
                    // The task ends as it would after an interrupt.
                } finally {
                    transferred.release();
                }
            });
            transferred.acquireUninterruptibly();
        }

        void resume() {
            goOn.release();
            transferred.acquireUninterruptibly();
        }

        void pause() {
            transferred.release();
            goOn.acquireUninterruptibly();
        }
    }

    private static final ThreadLocal<Task> CURRENT = new ThreadLocal<>();

    private final VirtualTime time;
    private boolean closed;

    SimulatedThreads(VirtualTime time) {
        this.time = time;
    }

    @Override
    public void execute(Lane lane, Runnable task) {
        if (!closed) {
            time.schedule(new Task(task)::begin, 0);
        }
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        Task self = CURRENT.get();
        stage.whenComplete((result, failure) -> time.schedule(self::resume, 0));
        self.pause();
        if (closed) {
            throw new StoppedException();
        }
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    @Override
    public void pace(long micros) {
        CompletableFuture<Void> paid = new CompletableFuture<>();
        time.schedule(() -> paid.complete(null), micros / 1_000);
        await(paid);
    }

    void close() {
        closed = true;
    }
}
