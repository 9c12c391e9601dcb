package dev.tepui.storage.task;

import java.util.random.RandomGenerator;

/** Delays that double with each earlier failure, from a minimum to a maximum. Pure. */
public record ExponentialBackoff(long minMillis, long maxMillis) {
    private static final int DOUBLINGS_MAX = 20;

    /** Returns the delay without jitter. */
    public long millis(int earlierFailures) {
        return Math.min(maxMillis, minMillis << Math.min(earlierFailures, DOUBLINGS_MAX));
    }

    /**
     * Returns a delay in the upper half, which spreads retries and still relieves the receiver.
     *
     * @param jitter a random number from 0 to 1
     */
    public long withEqualJitter(int earlierFailures, double jitter) {
        long half = millis(earlierFailures) / 2;
        return half + (long) (half * jitter);
    }

    /**
     * Returns any positive delay up to {@link #millis}, so that competitors do not collide again. Locks the generator.
     */
    public long withFullJitter(int earlierFailures, RandomGenerator random) {
        synchronized (random) {
            return 1 + random.nextLong(millis(earlierFailures));
        }
    }
}
