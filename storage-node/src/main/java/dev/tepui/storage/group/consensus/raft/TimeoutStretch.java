package dev.tepui.storage.group.consensus.raft;

/**
 * Decides by how much a member that is short of CPU stretches its Raft timeouts. It measures only how late its own
 * timer runs, so the failure of another member is detected as quickly as ever. Not thread-safe.
 */
final class TimeoutStretch {
    static final int FACTOR_MAX = 8;

    /** Each mean lateness of this length adds one timeout, because a round trip waits for a CPU dozens of times. */
    private static final double MILLIS_PER_TIMEOUT = 25;

    /** A single pause, however long, is forgotten within seconds. */
    private static final long SAMPLE_MAX_MILLIS = 500;

    private static final double RISE_WEIGHT = 0.25;
    private static final double FALL_WEIGHT = 0.1;

    private double meanMillis;
    private int factor = 1;

    /** The factor for the timeouts: 1, 2, 4 or 8. */
    int factor() {
        return factor;
    }

    /** Records how late a run of the timer was, and returns whether that has changed the factor. */
    boolean record(long lateMillis) {
        int before = factor;
        double change = Math.clamp(lateMillis, 0, SAMPLE_MAX_MILLIS) - meanMillis;
        meanMillis += (change > 0 ? RISE_WEIGHT : FALL_WEIGHT) * change;
        double needed = Math.min(FACTOR_MAX, 1 + meanMillis / MILLIS_PER_TIMEOUT);
        // The gap between the two conditions keeps the factor from alternating.
        if (needed >= 2 * factor || 2 * needed < factor + 1) {
            factor = Integer.highestOneBit((int) needed);
        }
        return factor != before;
    }
}
