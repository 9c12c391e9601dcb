package dev.tepui.storage.pool.request.admission;

/**
 * Measures how much small requests are delayed behind one gate. Their target is twice the usual latency, which is
 * learned only while the member is calm, so that a long overload does not become usual. Not thread-safe.
 */
final class Delays {
    /** Beside a heavy table, the latency of a light one settles near its target, which is therefore tighter. */
    private static final double LIGHT_FACTOR = 1.5;

    private static final long LIGHT_SLACK_NANOS = 1_000_000;
    private static final double FALL_WEIGHT = 0.1;

    /** Slow, because a request can also be delayed by what other members admit. */
    private static final double RISE_WEIGHT = 0.002;

    /**
     * The measurements of an interval.
     *
     * @param lightDelay the mean latency of light tables as a multiple of the target; 0 if they had no request
     * @param late the number of requests of any table that missed the target
     * @param light the number of requests of light tables
     */
    record Summary(double lightDelay, int requests, int late, int light, int lightLate) {
        static final Summary NONE = new Summary(0, 0, 0, 0, 0);

        /** A tail of more than one request in this many is too long. */
        private static final int LATE_ONE_IN = 20;

        Summary and(Summary other) {
            return new Summary(
                    Math.max(lightDelay, other.lightDelay),
                    requests + other.requests,
                    late + other.late,
                    light + other.light,
                    lightLate + other.lightLate);
        }

        boolean areManyLate() {
            return LATE_ONE_IN * late > requests;
        }

        boolean areManyLightLate() {
            return LATE_ONE_IN * lightLate > light;
        }
    }

    private final Gate gate;

    /** 0 until it is known. */
    private double usualNanos;

    /** Light tables may make slower kinds of request than the others, such as strong reads. */
    private double usualLightNanos;

    private long allNanos;
    private int all;
    private long lightNanos;
    private int light;
    private int late;
    private int lightLate;

    Delays(Gate gate) {
        this.gate = gate;
    }

    void record(long nanos, boolean isLight) {
        long target = targetNanos(isLight);
        long bounded = Math.clamp(nanos, 1, Window.SAMPLE_MAX_FACTOR * target);
        allNanos += bounded;
        all++;
        late += nanos > target ? 1 : 0;
        if (isLight) {
            lightNanos += bounded;
            light++;
            lightLate += nanos > target ? 1 : 0;
        }
    }

    private long targetNanos(boolean isLight) {
        return isLight
                ? (long) (LIGHT_FACTOR * Math.max(usualNanos, usualLightNanos)) + LIGHT_SLACK_NANOS
                : (long) (2 * usualNanos) + gate.slackNanos();
    }

    private static double learn(double usual, double mean, boolean wasCalm) {
        if (mean < usual) {
            return usual + FALL_WEIGHT * (mean - usual);
        }
        return wasCalm ? usual + (usual == 0 ? 1 : RISE_WEIGHT) * (mean - usual) : usual;
    }

    /** Ends an interval. */
    Summary advance(boolean wasCalm) {
        Summary summary = new Summary(
                light == 0 ? 0 : (double) lightNanos / light / targetNanos(true), all, late, light, lightLate);
        if (all > 0) {
            usualNanos = learn(usualNanos, (double) allNanos / all, wasCalm);
        }
        if (light > 0) {
            usualLightNanos = learn(Math.max(usualNanos, usualLightNanos), (double) lightNanos / light, wasCalm);
        }
        allNanos = 0;
        all = 0;
        lightNanos = 0;
        light = 0;
        late = 0;
        lightLate = 0;
        return summary;
    }
}
