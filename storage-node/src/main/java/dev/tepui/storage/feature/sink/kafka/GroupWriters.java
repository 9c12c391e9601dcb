package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the blocking attempts of one sink, in order for each group. A group's writer is created on demand. It is closed
 * when the leadership has ended, the sink is closed or the group has been idle for a while. Thread-safe and
 * non-blocking.
 */
final class GroupWriters implements AutoCloseable {
    private static final long IDLE_MAX_MILLIS = 300_000;
    private static final long POLL_MILLIS = 500;

    private static final class Worker {
        private final FencedWriter writer;
        private final Executor lane;

        // Guarded by the GroupWriters. There are at most as many attempts as the sink's parallelization factor allows.
        private int attempts;
        private long usedMillis;

        Worker(FencedWriter writer, Executor lane) {
            this.writer = writer;
            this.lane = lane;
        }
    }

    private final BackgroundRunner runner;
    private final String name;
    private final Supplier<FencedWriter> writers;

    /** One thread per group, which outlives the group's writers, so that two of them never overlap. */
    private final Map<Integer, Executor> lanes = new HashMap<>();

    private final Map<Integer, Worker> workers = new HashMap<>();
    private volatile boolean closed;

    /** The threads are named after {@code name} and their group. */
    GroupWriters(BackgroundRunner runner, String name, Supplier<FencedWriter> writers) {
        this.runner = runner;
        this.name = name;
        this.writers = writers;
    }

    /** Queues an attempt behind the group's earlier ones. The stage fails if the attempt throws. */
    synchronized CompletableFuture<SendOutcome> submit(int group, Function<FencedWriter, SendOutcome> attempt) {
        Worker worker = workers.computeIfAbsent(group, this::start);
        worker.attempts++;
        return CompletableFuture.supplyAsync(() -> attempt.apply(worker.writer), worker.lane)
                .whenComplete((outcome, failure) -> end(worker));
    }

    private Worker start(int group) {
        Worker worker =
                new Worker(writers.get(), lanes.computeIfAbsent(group, key -> runner.lane(name + "-" + key, 1)));
        closeWhenUnused(group, worker);
        return worker;
    }

    private synchronized void end(Worker worker) {
        worker.attempts--;
        worker.usedMillis = runner.nowMillis();
    }

    private void closeWhenUnused(int group, Worker worker) {
        Runnable check = () -> {
            if (tryRemove(group, worker, closed || !worker.writer.isOpen())) {
                worker.writer.close();
            } else {
                closeWhenUnused(group, worker);
            }
        };
        runner.schedule(() -> worker.lane.execute(check), POLL_MILLIS);
    }

    private synchronized boolean tryRemove(int group, Worker worker, boolean hasEnded) {
        return worker.attempts == 0
                && (hasEnded || runner.nowMillis() - worker.usedMillis > IDLE_MAX_MILLIS)
                && workers.remove(group, worker);
    }

    /** Closes each writer after its queued attempts. */
    @Override
    public void close() {
        closed = true;
    }
}
