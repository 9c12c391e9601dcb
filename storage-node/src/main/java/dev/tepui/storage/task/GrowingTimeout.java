package dev.tepui.storage.task;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The timeout of a request whose duration depends on the size of a replication group. A lost message must not stall the
 * caller, but a large group takes long, so each failure doubles the timeout. Thread-safe.
 */
public final class GrowingTimeout {
    private static final Duration MIN = Duration.ofSeconds(30);

    /** As for a Raft snapshot. */
    private static final Duration MAX = Duration.ofMinutes(30);

    private final AtomicLong seconds = new AtomicLong(MIN.toSeconds());

    public Duration get() {
        return Duration.ofSeconds(seconds.get());
    }

    public void recordFailure() {
        seconds.updateAndGet(before -> Math.min(2 * before, MAX.toSeconds()));
    }

    public void reset() {
        seconds.set(MIN.toSeconds());
    }
}
