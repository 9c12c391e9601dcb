package dev.tepui.storage.pool.admission;

/**
 * Limits the rate at which a member takes requests of heavy tables from its clients. Even the smallest {@link Window}
 * keeps threads runnable all the time, so a light request waits for a CPU at every step. The pace then keeps some CPU
 * idle. It grants credit in rounds. Not thread-safe.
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

    /** A Raft batch costs as much CPU as several writes, so a slow pace must not admit them one by one. */
    private static final double WRITE_BURST = 3_000;

    private final boolean appliesToGate;
    private final double burst;
    private double roundCost = Double.POSITIVE_INFINITY;
    private double credit = Double.POSITIVE_INFINITY;
    private boolean isOpen = true;

    /** The highest recent cost per round. It does not decay while there is a limit. */
    private double peak;

    /** The cost that was admitted in the current interval. */
    private double admitted;

    Pace(Gate gate) {
        appliesToGate = gate.isEntry();
        burst = gate == Gate.WRITES ? WRITE_BURST : 0;
    }

    /** A request may exceed the room, and later rounds then pay for it. */
    boolean hasRoom() {
        return isOpen;
    }

    void add(Ticket ticket) {
        double cost = ticket.demand.provisioned() ? (double) ticket.cost / FairQueue.PROVISIONED_WEIGHT : ticket.cost;
        admitted += cost;
        if (isOpen) {
            credit -= cost;
            isOpen = credit > 0;
        }
    }

    /** Starts the next round, after {@code elapsed} of them have ended. */
    void startRound(long elapsed) {
        credit = Math.min(credit + elapsed * roundCost, burst + roundCost);
        isOpen |= credit > burst;
    }

    /** Ends some intervals and adapts the pace. */
    void advance(long elapsed, Delays.Summary delays, boolean areCpusBusy) {
        double used = admitted / Admission.ROUNDS_PER_INTERVAL;
        admitted = 0;
        peak = Math.max(used, Double.isFinite(roundCost) ? peak : peak * Math.pow(PEAK_DECAY, elapsed));
        if (appliesToGate && areCpusBusy && delays.areManyLightLate() && used > 0) {
            roundCost = Math.max(SHRINK * Math.min(roundCost, peak), Math.max(ROUND_COST_MIN, SHARE_MIN * peak));
        } else {
            roundCost *= Math.pow(delays.light() > 0 ? GROWTH_BESIDE_LIGHT_TABLES : GROWTH, elapsed);
        }
        if (roundCost > ROUND_COST_MAX) {
            roundCost = Double.POSITIVE_INFINITY;
        }
    }
}
