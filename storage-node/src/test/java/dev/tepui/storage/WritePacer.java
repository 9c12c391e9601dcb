package dev.tepui.storage;

import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows background writers down while a test waits for something else, such as a member that starts. Writers run at
 * full speed while the test waits for their progress and shortly afterwards, so that the next fault hits writes in
 * flight. In a run with slow tests, they always do. Thread-safe.
 */
public final class WritePacer {
    private static final boolean UNLIMITED = Boolean.getBoolean(Slow.PROPERTY);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration FULL_SPEED = Duration.ofMillis(300);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private volatile long fullSpeedUntilNanos = System.nanoTime();

    /** Blocks until a writer may send its next write. */
    public void awaitTurn() {
        if (!UNLIMITED && System.nanoTime() - fullSpeedUntilNanos >= 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Runs the writers at full speed until the condition holds. */
    public void awaitAtFullSpeed(Callable<Boolean> condition) {
        await("more writes").atMost(PATIENCE).pollInterval(POLL_INTERVAL).until(() -> {
            fullSpeedUntilNanos = System.nanoTime() + FULL_SPEED.toNanos();
            return condition.call();
        });
    }
}
