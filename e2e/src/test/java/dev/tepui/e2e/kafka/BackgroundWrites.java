package dev.tepui.e2e.kafka;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Creates, updates and deletes items on a thread of its own. Each item changes only for a short time, so no later write
 * repairs a change that a sink has lost or reordered.
 */
final class BackgroundWrites implements AutoCloseable {
    private static final int ROUNDS_PER_AWAIT = 15;

    /** Leaves CPU for the members and the broker. */
    private static final Duration PAUSE = Duration.ofMillis(30);

    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> done;
    private volatile boolean closed;

    /** Starts writing to the items {@code item-0}, {@code item-1} and so on, which may exist. */
    BackgroundWrites(SinkTable table) {
        done = CompletableFuture.runAsync(
                () -> write(table), Thread.ofPlatform().daemon()::start);
    }

    private void write(SinkTable table) {
        while (!closed) {
            int round = rounds.get();
            table.put("item-" + round, "new");
            if (round > 0 && round % 3 == 0) {
                table.delete("item-" + (round - 1));
            } else if (round > 0) {
                table.put("item-" + (round - 1), "updated");
            }
            rounds.incrementAndGet();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Waits until several more writes have been acknowledged. */
    void awaitMore() {
        int wanted = rounds.get() + ROUNDS_PER_AWAIT;
        await().atMost(SinkTable.PATIENCE).until(() -> rounds.get() >= wanted || done.isDone());
    }

    /** Stops writing, and throws if a write has failed. */
    @Override
    public void close() {
        closed = true;
        done.join();
    }
}
