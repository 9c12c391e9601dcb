package dev.tepui.storage.pool.request.admission;

/**
 * Limits the rate at which a gate admits requests of heavy tables. Even the smallest {@link Window} keeps threads
 * runnable and a Raft batch in flight all the time, so a light request waits at every step. The pace keeps them idle
 * between bursts. It grants credit in rounds. Not thread-safe.
 */
final class Pace {
    static final long ROUND_MILLIS = 10;

    /** Below this load, the delay of a light table has another cause. */
    static final double CPU_LOAD_MAX = 0.7;

    /** Heavy tables keep this share of their earlier rate, even if other processes keep the CPUs busy. */
    private static final double SHARE_MIN = 0.25;

    private static final double ROUND_COST_MIN = 200;
    private static final double ROUND_COST_MAX = 100_000;
    private static final double SHRINK = 0.85;
    private static final double GROWTH = 1.5;
    private static final double GROWTH_BESIDE_LIGHT_TABLES = 1.03;
    private static final double PEAK_DECAY = 0.95;

    /** Bounds the wait between two bursts. */
    private static final int ROUNDS_PER_BURST_MAX = 10;

    private final Gate gate;
    private double roundCost = Double.POSITIVE_INFINITY;
    /** The cost per round that the store sustains. */
    private double storeCost = Double.POSITIVE_INFINITY;

    private double credit = Double.POSITIVE_INFINITY;
    private boolean isOpen = true;
    private boolean hasClosedInInterval;

    /** The highest recent cost per round. It does not decay while there is a limit. */
    private double peak;

    /** The cost that was admitted in the current interval. */
    private double admitted;

    private double admittedFromDisk;

    /** Most of the cost of such writes is in their reads, so a large batch saves little and delays light tables. */
    private boolean isDiskBound;

    Pace(Gate gate) {
        this.gate = gate;
    }

    /** A request may exceed the room, and later rounds then pay for it. */
    boolean hasRoom() {
        return isOpen;
    }

    void add(Ticket ticket) {
        double cost = ticket.demand.provisioned() ? (double) ticket.cost / FairQueue.PROVISIONED_WEIGHT : ticket.cost;
        admitted += cost;
        admittedFromDisk += ticket.demand.readsDisk() ? cost : 0;
        if (isOpen) {
            credit -= cost;
            isOpen = credit > 0;
            hasClosedInInterval |= !isOpen;
        }
    }

    /** Starts the next round, after {@code elapsed} of them have ended. */
    void startRound(long elapsed) {
        credit = Math.min(credit + elapsed * grant(), burst() + grant());
        isOpen |= credit > burst();
    }

    private double grant() {
        return Math.min(roundCost, storeCost);
    }

    /** Limits the cost per second, in CPUs, whether or not light tables are delayed. */
    void limitTo(double cpus) {
        storeCost = cpus * ROUND_MILLIS * 1_000;
    }

    /** The window that the bursts of the current interval need; 0 unless the pace has held up requests. */
    long windowMin() {
        return hasClosedInInterval ? burst() : 0;
    }

    private long burst() {
        long most = isDiskBound ? Math.min(gate.floor(), gate.burst()) : gate.burst();
        return (long) Math.min(most, ROUNDS_PER_BURST_MAX * grant());
    }

    /** Ends some intervals and adapts the pace. {@code hadSmallestWindow} refers to the same gate and interval. */
    void advance(long elapsed, Delays.Summary delays, boolean areCpusBusy, boolean hadSmallestWindow) {
        boolean applies = switch (gate) {
            case READS, WRITES -> true;
            // Bursts lengthen the tail, so they begin only when the window cannot even protect the mean.
            case PROPOSALS -> Double.isFinite(roundCost) || hadSmallestWindow && delays.lightDelay() > 1;
            case READERS -> false;
        };
        double used = admitted / Admission.ROUNDS_PER_INTERVAL;
        isDiskBound = admitted == 0 ? isDiskBound : 2 * admittedFromDisk > admitted;
        admitted = 0;
        admittedFromDisk = 0;
        hasClosedInInterval = !isOpen;
        peak = Math.max(used, Double.isFinite(roundCost) ? peak : peak * Math.pow(PEAK_DECAY, elapsed));
        if (applies && areCpusBusy && delays.areManyLightLate() && used > 0) {
            roundCost = Math.max(SHRINK * Math.min(roundCost, peak), Math.max(ROUND_COST_MIN, SHARE_MIN * peak));
        } else {
            roundCost *= Math.pow(delays.light() > 0 ? GROWTH_BESIDE_LIGHT_TABLES : GROWTH, elapsed);
        }
        if (roundCost > ROUND_COST_MAX) {
            roundCost = Double.POSITIVE_INFINITY;
        }
    }
}
