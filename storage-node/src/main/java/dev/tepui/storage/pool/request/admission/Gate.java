package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.task.ThreadCounts;
import java.util.Locale;

/**
 * A place where requests wait for admission, in front of a queue that cannot reorder them. A request passes one of the
 * first two gates on the member that receives it, and then others on the members that execute it. It never passes them
 * in the opposite order, so members cannot wait for each other.
 */
public enum Gate {
    /** In front of the event loops, for a client's read. */
    READS(500, 100, 1),
    /**
     * In front of the event loops, for a client's write. Its high floor lets writes wait here and not at the leader.
     */
    WRITES(9_000, 100, 3),
    /** In front of the threads that read from the disk and search vectors. */
    READERS(500, 50, 1),
    /** In front of the Raft logs that this member leads. */
    PROPOSALS(1_500, 50, 3);

    private static final long COST_MAX_PER_CPU = 15_000;

    private final long floor;
    private final long latencyMaxNanos;
    private final long slackNanos;

    Gate(long floor, long latencyMaxMillis, long slackMillis) {
        this.floor = floor;
        this.latencyMaxNanos = latencyMaxMillis * 1_000_000;
        this.slackNanos = slackMillis * 1_000_000;
    }

    /** The value of the metric label {@code gate}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The cost that a pace admits at once. A Raft batch costs as much CPU as several writes, and delays the writes of
     * light tables for a whole round trip, so a few large batches are better than many small ones.
     */
    long burst() {
        return switch (this) {
            case READS, READERS -> 0;
            case WRITES -> 3_000;
            case PROPOSALS -> 9_000;
        };
    }

    /** The cost that may always be in flight, because a slow disk or a cold JVM looks like overload. */
    long floor() {
        return floor;
    }

    /** That of writes keeps the proposals of clients below a group's limit, even with those of light tables. */
    long ceiling(int cpus) {
        return COST_MAX_PER_CPU * (this == READS || this == READERS ? cpus : ThreadCounts.writeCpus(cpus));
    }

    /** The mean latency behind the gate above which it admits less, even if it delays no other table. */
    long latencyMaxNanos() {
        return latencyMaxNanos;
    }

    /** The delay that is negligible, however fast the member usually is. */
    long slackNanos() {
        return slackNanos;
    }
}
