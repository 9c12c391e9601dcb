package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The virtual threads of one copy or verification, which retry every failure until they are closed. Thread-safe. */
final class Workers implements AutoCloseable {
    /** Work that blocks. */
    interface Task {
        void run() throws InterruptedException;
    }

    /** One attempt of an operation that is safe to repeat. */
    interface Attempt<T> {
        T run() throws InterruptedException;
    }

    private final BackgroundRunner runner;
    private final Consumer<RuntimeException> log;
    private final List<Thread> threads = new ArrayList<>();
    private final Set<Backoff> failing = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Workers(BackgroundRunner runner, Consumer<RuntimeException> log) {
        this.runner = runner;
        this.log = log;
    }

    /** Starts a task, which starts again if it fails outside {@link #retry}. */
    synchronized Thread start(Task task) {
        Thread thread = runner.startWaiting("migration-worker", () -> {
            try {
                retry(() -> {
                    task.run();
                    return null;
                });
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
        threads.add(thread);
        return thread;
    }

    /** Repeats an attempt with backoff until it succeeds. */
    <T> T retry(Attempt<T> attempt) throws InterruptedException {
        Backoff backoff = new Backoff(runner, log);
        try {
            while (!closed) {
                try {
                    return attempt.run();
                } catch (RuntimeException failure) {
                    if (!closed) {
                        backoff.failed(failure);
                        failing.add(backoff);
                        runner.pause(backoff.waitMillis());
                    }
                }
            }
            throw new InterruptedException();
        } finally {
            failing.remove(backoff);
        }
    }

    /** Returns the problem of any worker, or null. */
    Problem problem() {
        return failing.stream()
                .map(Backoff::problem)
                .filter(Objects::nonNull)
                .findAny()
                .orElse(null);
    }

    /** Interrupts the threads without waiting. Their remaining writes are harmless, because they have versions. */
    @Override
    public synchronized void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
