package dev.tepui.storage.pool.admission;

/**
 * Measures how much small requests are delayed behind one gate. Their target is twice the usual latency, which is
 * learned only while the member is calm, so that a long overload does not become usual. Not thread-safe.
 */
final class Delays {
    private static final double FALL_WEIGHT = 0.1;

    /** Slow, because a request can also be delayed by what other members admit. */
    private static final double RISE_WEIGHT = 0.002;

    /**
     * The measurements of an interval.
     *
     * @param lightDelay the mean latency of light tables as a multiple of the target; 0 if they had no request
     * @param late the number of requests of any table that missed the target
     */
    record Summary(double lightDelay, int requests, int late) {
        static final Summary NONE = new Summary(0, 0, 0);

        Summary and(Summary other) {
            return new Summary(Math.max(lightDelay, other.lightDelay), requests + other.requests, late + other.late);
        }
    }

    private final Gate gate;

    /** 0 until it is known. */
    private double usualNanos;

    private long allNanos;
    private int all;
    private long lightNanos;
    private int light;
    private int late;

    Delays(Gate gate) {
        this.gate = gate;
    }

    void record(long nanos, boolean isLight) {
        long target = targetNanos();
        long bounded = Math.clamp(nanos, 1, Window.SAMPLE_MAX_FACTOR * target);
        allNanos += bounded;
        all++;
        late += nanos > target ? 1 : 0;
        if (isLight) {
            lightNanos += bounded;
            light++;
        }
    }

    private long targetNanos() {
        return (long) (2 * usualNanos) + gate.slackNanos();
    }

    /** Ends an interval. */
    Summary advance(boolean wasCalm) {
        Summary summary = new Summary(light == 0 ? 0 : (double) lightNanos / light / targetNanos(), all, late);
        if (all > 0) {
            double mean = (double) allNanos / all;
            if (mean < usualNanos) {
                usualNanos += FALL_WEIGHT * (mean - usualNanos);
            } else if (wasCalm) {
                usualNanos += (usualNanos == 0 ? 1 : RISE_WEIGHT) * (mean - usualNanos);
            }
        }
        allNanos = 0;
        all = 0;
        lightNanos = 0;
        light = 0;
        late = 0;
        return summary;
    }
}
