package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * Limits the request rate of background clients while a test waits for something else, such as a member that starts.
 * Unlimited clients would take most of the CPU that the member needs. Clients run at full speed while the test waits
 * for their progress and shortly afterwards, so that the next fault hits requests in flight. Slow tests default to full
 * speed. Thread-safe.
 */
final class LoadPacer {
    /** Paced clients all send at multiples of this interval, so that their requests are still concurrent. */
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();

    private static final long FULL_SPEED_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final boolean limited;
    private volatile long fullSpeedUntilNanos = System.nanoTime();

    LoadPacer() {
        this(!TestRepetition.isLong());
    }

    private LoadPacer(boolean limited) {
        this.limited = limited;
    }

    /** Returns a pacer that also limits the clients of a slow test. */
    static LoadPacer alwaysLimited() {
        return new LoadPacer(true);
    }

    /** Blocks until a client may send its next request. */
    void awaitTurn() {
        long now = System.nanoTime();
        if (limited && now - fullSpeedUntilNanos >= 0) {
            LockSupport.parkNanos(INTERVAL_NANOS - Math.floorMod(now, INTERVAL_NANOS));
        }
    }

    /** Runs the clients at full speed until the condition holds. */
    void awaitAtFullSpeed(String description, Callable<Boolean> condition) {
        await(description).atMost(PATIENCE).until(() -> {
            fullSpeedUntilNanos = System.nanoTime() + FULL_SPEED_NANOS;
            return condition.call();
        });
    }
}
