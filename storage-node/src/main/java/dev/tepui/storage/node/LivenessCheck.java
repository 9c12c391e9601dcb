package dev.tepui.storage.node;

import dev.tepui.storage.group.consensus.DiskHealth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects failures that only a process restart can fix: a failed replica or a stalled thread.
 *
 * <p>An external probe that times out cannot distinguish a stuck process from a CPU-starved one, and a restart makes
 * the latter worse. This check counts only punctual polls against a stalled thread, because the polls of a CPU-starved
 * process run late. Polls do not count while the disk is stalled or slow either: the thread may be waiting for it, a
 * restart cannot help, and all members may share the fault.
 *
 * <p>It has its own thread instead of being a {@code PeriodicTask}, because it must detect a stall of the shared
 * scheduler's thread, on which those tasks run.
 */
final class LivenessCheck implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LivenessCheck.class);

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Allows time for the cause to be logged and for a full disk to be freed. */
    static final int FAILED_POLLS = 10;

    /** No single task on these threads takes more than a few milliseconds. */
    static final int STALLED_POLLS = 60;

    private final Supplier<List<String>> failures;
    private final Supplier<DiskHealth> disk;
    private final List<WatchedThread> threads = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> restartRequired = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private int failedPolls;

    /** A watched thread, which must regularly run a probe task. */
    private static final class WatchedThread implements Runnable {
        private final String name;
        private final Executor executor;
        private volatile Thread thread;
        private volatile boolean responded = true;
        private int missed;

        WatchedThread(String name, Executor executor) {
            this.name = name;
            this.executor = executor;
        }

        @Override
        public void run() {
            thread = Thread.currentThread();
            responded = true;
        }

        boolean detectStall(boolean inTime) {
            if (responded) {
                missed = 0;
                responded = false;
                executor.execute(this);
            } else if (inTime) {
                missed++;
            }
            return missed >= STALLED_POLLS;
        }

        String describe() {
            String stack = thread == null
                    ? "it has not run any task"
                    : Arrays.stream(thread.getStackTrace())
                            .map(StackTraceElement::toString)
                            .collect(Collectors.joining(" < "));
            return "thread '" + name + "' is stalled: " + stack;
        }
    }

    /**
     * Creates the check.
     *
     * @param failures the source of the node's known failures that require a restart; must not block
     */
    LivenessCheck(Supplier<List<String>> failures, Supplier<DiskHealth> disk) {
        this.disk = disk;
        this.failures = failures;
    }

    /** Starts watching the single thread behind the executor. */
    void watch(String name, Executor thread) {
        threads.add(new WatchedThread(name, thread));
    }

    /** Completes with the reason when the process must be restarted. */
    CompletionStage<String> restartRequired() {
        return restartRequired;
    }

    /** Starts polling once a second. */
    void start() {
        Thread.ofPlatform().daemon().name("self-check").start(this::run);
    }

    private void run() {
        try {
            long due = System.nanoTime() + PERIOD_NANOS;
            while (!closed.await(PERIOD_NANOS, TimeUnit.NANOSECONDS) && !restartRequired.isDone()) {
                poll(System.nanoTime() - due < LATE_NANOS);
                due = System.nanoTime() + PERIOD_NANOS;
            }
        } catch (InterruptedException | RejectedExecutionException stopping) {
            LOG.debug("stopped the liveness check", stopping);
        }
    }

    /** Polls once. Not thread-safe. */
    void poll(boolean inTime) {
        List<String> reasons = new ArrayList<>();
        for (WatchedThread thread : threads) {
            if (thread.detectStall(inTime && disk.get().isHealthy())) {
                reasons.add(thread.describe());
            }
        }
        List<String> failed = failures.get();
        failedPolls = failed.isEmpty() ? 0 : failedPolls + 1;
        if (failedPolls >= FAILED_POLLS) {
            reasons.addAll(failed);
        }
        if (closed.getCount() > 0 && !reasons.isEmpty()) {
            restartRequired.complete(String.join("; ", reasons));
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
