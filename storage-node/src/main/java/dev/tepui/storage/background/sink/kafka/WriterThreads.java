package dev.tepui.storage.background.sink.kafka;

import dev.tepui.storage.background.sink.destination.SendOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the blocking attempts of one sink, in order, on one thread for each group. A thread starts on demand. It closes
 * its writer and exits when the leadership has ended, the sink is closed or the group has been idle for a while.
 * Thread-safe and non-blocking.
 */
final class WriterThreads implements AutoCloseable {
    private static final Duration IDLE_MAX = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 500;

    private final String name;
    private final Supplier<FencedWriter> writers;

    /** The running workers by group. Guarded by {@code this}. */
    private final Map<Integer, Worker> workers = new HashMap<>();

    private volatile boolean closed;

    /** The queue holds at most as many attempts as the sink's parallelization factor allows. */
    private record Worker(FencedWriter writer, BlockingQueue<Runnable> attempts) {}

    /** The threads are named after {@code name} and their group. */
    WriterThreads(String name, Supplier<FencedWriter> writers) {
        this.name = name;
        this.writers = writers;
    }

    /** Queues an attempt behind the group's earlier ones. The stage fails if the attempt throws. */
    synchronized CompletableFuture<SendOutcome> submit(int group, Function<FencedWriter, SendOutcome> attempt) {
        Worker worker = workers.computeIfAbsent(group, this::start);
        return CompletableFuture.supplyAsync(() -> attempt.apply(worker.writer()), worker.attempts()::add);
    }

    private Worker start(int group) {
        Worker worker = new Worker(writers.get(), new LinkedBlockingQueue<>());
        Thread.ofPlatform().daemon().name(name + "-" + group).start(() -> run(group, worker));
        return worker;
    }

    private void run(int group, Worker worker) {
        try (FencedWriter writer = worker.writer()) {
            long usedAt = System.nanoTime();
            while (true) {
                Runnable attempt = poll(worker);
                if (attempt != null) {
                    attempt.run();
                    usedAt = System.nanoTime();
                } else if ((closed || !writer.isOpen() || System.nanoTime() - usedAt > IDLE_MAX.toNanos())
                        && tryRemove(group, worker)) {
                    return;
                }
            }
        }
    }

    private static Runnable poll(Worker worker) {
        try {
            return worker.attempts().poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // The thread must not exit with queued attempts, whose stages would never complete.
            return null;
        }
    }

    private synchronized boolean tryRemove(int group, Worker worker) {
        return worker.attempts().isEmpty() && workers.remove(group, worker);
    }

    /** Makes each thread exit after its queued attempts. */
    @Override
    public void close() {
        closed = true;
    }
}
