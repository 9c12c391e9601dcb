package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.task.ThreadCounts;

/**
 * The rates at which writes may add to a store whose compactions are behind. A rate halves with every third of a cycle
 * of backlog, so the backlog settles where the writes equal what the volume sustains. Jobs are slowed first. See
 * {@code Compactions.Backlog} for the unit. Pure.
 */
final class WriteThrottle {
    private static final double JOBS_FROM_CYCLES = 1.5;
    private static final double CLIENTS_FROM_CYCLES = 2;
    private static final double HALVINGS_PER_CYCLE = 3;

    /** Writes never stop: this is about ten small ones per second. */
    private static final double CPUS_MIN = 0.0015;

    private WriteThrottle() {}

    /** The cost per second, in CPUs, that clients' writes may have. */
    static double clientCpus(double cycles, int memberCpus) {
        return cpus(cycles - CLIENTS_FROM_CYCLES, memberCpus);
    }

    /** The same for the jobs that write items. */
    static double jobCpus(double cycles, int memberCpus) {
        return cpus(cycles - JOBS_FROM_CYCLES, memberCpus);
    }

    private static double cpus(double excessCycles, int memberCpus) {
        return excessCycles <= 0
                ? Double.POSITIVE_INFINITY
                : Math.max(
                        CPUS_MIN, ThreadCounts.writeCpus(memberCpus) * Math.pow(2, -HALVINGS_PER_CYCLE * excessCycles));
    }
}
