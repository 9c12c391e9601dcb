package dev.tepui.storage.group.consensus.raft.replica;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the machine was suspended, which invalidates leader leases. The monotonic clock stops during a suspend,
 * so a resumed leader would trust an expired lease although another replica may lead by now. The wall clock keeps
 * running or is corrected soon after, so whenever the two clocks drift apart, earlier measurements are discarded.
 *
 * <p>A wall clock adjustment looks the same. It makes each read consult a quorum for one election timeout. Thread-safe.
 */
public final class SuspendDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SuspendDetector.class);

    /**
     * The tolerated drift is the election timeout divided by this number, which is less than the leases' safety margin.
     */
    private static final int TOLERATED_PART = 100;

    private static final int MEASUREMENTS = 5;

    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private final long leaseNanos;
    private final long toleratedNanos;

    /** The offset of the wall clock from the monotonic clock. */
    private volatile long aheadNanos;

    /** Until this monotonic time, a lease may predate the suspend. */
    private volatile long distrustUntilNanos;

    public SuspendDetector(int electionTimeoutMs, LongSupplier nanoTime, LongSupplier wallMillis) {
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.leaseNanos = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs);
        this.toleratedNanos = leaseNanos / TOLERATED_PART;
        this.aheadNanos = measure().aheadNanos();
        this.distrustUntilNanos = nanoTime.getAsLong();
    }

    /** Returns whether the monotonic clock's measurements within the last election timeout are reliable. */
    boolean trustsLeases() {
        // In this order, a thread that is paused between the two reads may detect a false suspend, but never misses
        // one.
        long now = nanoTime.getAsLong();
        long ahead = TimeUnit.MILLISECONDS.toNanos(wallMillis.getAsLong()) - now;
        if (Math.abs(ahead - aheadNanos) > toleratedNanos) {
            poll();
        }
        return now - distrustUntilNanos >= 0;
    }

    private synchronized void poll() {
        Measurement measured = measure();
        long drift = measured.aheadNanos() - aheadNanos;
        if (Math.abs(drift) - measured.doubtNanos() <= toleratedNanos) {
            return;
        }
        // In this order, a thread that sees the clocks agree again also sees that leases are distrusted.
        distrustUntilNanos = nanoTime.getAsLong() + leaseNanos;
        aheadNanos = measured.aheadNanos();
        LOG.info(
                "the machine was suspended or its clock changed; reads briefly need a quorum driftMillis={}",
                TimeUnit.NANOSECONDS.toMillis(drift));
    }

    /**
     * A comparison of the clocks.
     *
     * @param doubtNanos the duration of the measurement, which is its uncertainty
     */
    private record Measurement(long aheadNanos, long doubtNanos) {}

    /** Returns the fastest of a few measurements, because a thread can be preempted at any time. */
    private Measurement measure() {
        Measurement best = null;
        for (int i = 0; i < MEASUREMENTS; i++) {
            long before = nanoTime.getAsLong();
            long wall = TimeUnit.MILLISECONDS.toNanos(wallMillis.getAsLong());
            long doubt = nanoTime.getAsLong() - before;
            if (best == null || doubt < best.doubtNanos()) {
                best = new Measurement(wall - before, doubt);
            }
        }
        return best;
    }
}
