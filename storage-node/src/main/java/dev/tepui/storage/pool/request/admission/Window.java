package dev.tepui.storage.pool.request.admission;

/**
 * The cost that may be in flight behind one gate. It shrinks while requests are delayed, and grows while it is full and
 * they are not. Light tables have a second window of the same size, so they do not wait for others. Not thread-safe.
 */
final class Window {
    /**
     * A request counts for at most this many intervals. One that takes longer waits for something else, such as an
     * election, and must not keep requests for other groups out.
     */
    static final int INTERVALS = 3;

    private static final double SHRINK_MIN = 0.5;
    private static final double SHRINK_MAX = 0.9;
    private static final double GROWTH = 1.25;
    private static final double GROWTH_BESIDE_LIGHT_TABLES = 1.05;

    /** Limits the influence of a single slow request on a mean. */
    static final int SAMPLE_MAX_FACTOR = 4;

    private final Gate gate;
    private final long ceiling;

    /** The cost in flight by the interval of its admission, in a ring. */
    private final long[] inFlight = new long[INTERVALS];

    private final long[] overtaking = new long[INTERVALS];
    private long interval;
    private long limit;

    // Measured in the current interval.
    private long peak;
    private long latencyNanos;
    private int samples;

    Window(Gate gate, int cpus) {
        this.gate = gate;
        this.ceiling = gate.ceiling(cpus);
        this.limit = ceiling;
    }

    long limit() {
        return limit;
    }

    boolean isSmallest() {
        return limit == gate.floor();
    }

    /** The request may exceed the room, because its cost can be higher than the whole window. */
    boolean hasRoom() {
        return sum(inFlight) < limit;
    }

    boolean hasRoomToOvertake() {
        return sum(overtaking) < limit;
    }

    /** Whether more than the floor was in flight during this interval. */
    boolean wasBusy() {
        return limit > gate.floor() && peak > gate.floor();
    }

    void add(Ticket ticket) {
        ticket.interval = interval;
        ringOf(ticket)[slot(interval)] += ticket.cost;
        peak = Math.max(peak, sum(inFlight));
    }

    void remove(Ticket ticket, long nowNanos) {
        if (interval - ticket.interval < INTERVALS) {
            ringOf(ticket)[slot(ticket.interval)] -= ticket.cost;
        }
        // Requests for a group without quorum fail slowly, and must not shrink the window of those that succeed.
        if (ticket.servedBytes >= 0) {
            latencyNanos += Math.min(nowNanos - ticket.admittedNanos, SAMPLE_MAX_FACTOR * gate.latencyMaxNanos());
            samples++;
        }
    }

    /**
     * Ends the interval and adapts the limit.
     *
     * @param elapsed the number of intervals since the last call; at least 1
     * @param lightDelay see {@link Delays.Summary}
     * @param limitMin raises the gate's floor
     */
    void advance(long elapsed, double lightDelay, long limitMin) {
        double own = samples == 0 ? 0 : (double) latencyNanos / samples / gate.latencyMaxNanos();
        double delay = Math.max(own, lightDelay);
        if (delay > 1 && peak > 0) {
            limit = (long) (Math.min(limit, peak) * Math.clamp(1 / delay, SHRINK_MIN, SHRINK_MAX));
        } else if (peak >= limit && samples > 0) {
            limit = (long) (limit * (lightDelay > 0 ? GROWTH_BESIDE_LIGHT_TABLES : GROWTH));
        }
        limit = Math.clamp(limit, Math.max(gate.floor(), limitMin), ceiling);
        for (int i = 1; i <= Math.min(elapsed, INTERVALS); i++) {
            inFlight[slot(interval + i)] = 0;
            overtaking[slot(interval + i)] = 0;
        }
        interval += elapsed;
        peak = sum(inFlight);
        latencyNanos = 0;
        samples = 0;
    }

    private long[] ringOf(Ticket ticket) {
        return ticket.overtakes ? overtaking : inFlight;
    }

    private static int slot(long interval) {
        return (int) (interval % INTERVALS);
    }

    private static long sum(long[] ring) {
        long sum = 0;
        for (long cost : ring) {
            sum += cost;
        }
        return sum;
    }
}
