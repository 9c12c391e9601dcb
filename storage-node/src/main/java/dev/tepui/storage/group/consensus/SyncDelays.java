package dev.tepui.storage.group.consensus;

/**
 * Detects that a volume is at its limit from the small syncs of the Raft log, which then wait in its queue. It needs no
 * knowledge of the limit, which may be one of bytes or of operations. Thread-safe.
 */
public final class SyncDelays {
    private static final int SAMPLES_MIN = 5;
    private static final double LATE_FACTOR = 1.5;

    /** Half of the time that a volume with 125 MB/s needs for one request of background work. */
    private static final long SLACK_NANOS = 1_000_000;

    private static final double FALL_WEIGHT = 0.2;

    /** Slow, so that minutes of congestion do not become usual, but a volume that stays slower does. */
    private static final double RISE_WEIGHT = 0.0005;

    /** The result of a poll. */
    public enum Verdict {
        /** There were too few syncs, which are kept for the next poll. */
        UNKNOWN,
        CALM,
        /** Most syncs were late. A busy CPU delays only some. */
        CONGESTED
    }

    /** 0 until it is known. */
    private double usualNanos;

    private long fastestNanos = Long.MAX_VALUE;
    private int samples;
    private int late;

    /** Records a sync that took one disk write. */
    public synchronized void record(long nanos) {
        samples++;
        late += usualNanos > 0 && nanos > LATE_FACTOR * usualNanos + SLACK_NANOS ? 1 : 0;
        fastestNanos = Math.min(fastestNanos, nanos);
    }

    /** Judges the syncs since the last verdict. */
    public synchronized Verdict poll() {
        if (samples < SAMPLES_MIN) {
            return Verdict.UNKNOWN;
        }
        boolean isCongested = 2 * late > samples;
        double weight = usualNanos == 0 ? 1 : fastestNanos < usualNanos ? FALL_WEIGHT : RISE_WEIGHT;
        usualNanos += weight * (fastestNanos - usualNanos);
        fastestNanos = Long.MAX_VALUE;
        samples = 0;
        late = 0;
        return isCongested ? Verdict.CONGESTED : Verdict.CALM;
    }
}
