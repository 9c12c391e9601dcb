package dev.tepui.storage.group.consensus;

import java.util.Locale;

/**
 * How quickly a member's data volume completes reads and syncs.
 *
 * @param latencyMillis the typical duration of the latest probes, or the wait so far for one that takes longer
 */
public record DiskHealth(State state, long latencyMillis) {
    /** A disk without a known fault. */
    public static final DiskHealth HEALTHY = new DiskHealth(State.HEALTHY, 0);

    /** The latency of a slow disk. Network block storage needs a few milliseconds. */
    public static final long SLOW_MILLIS = 100;

    /** A failover interrupts requests, so it must gain this factor. Disks with a common fault differ by less. */
    private static final int FASTER_FACTOR = 4;

    /** The states, from best to worst. */
    public enum State {
        HEALTHY,
        /** The disk has been slow or stalled for several of the last seconds. */
        SLOW,
        /** A read or sync has been waiting for seconds. */
        STALLED;

        /** Returns the name in messages, metrics and the admin API. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the disk is neither slow nor stalled. */
    public boolean isHealthy() {
        return state == State.HEALTHY;
    }

    /** Returns whether the disk is stalled. */
    public boolean isStalled() {
        return state == State.STALLED;
    }

    /** Returns whether a member with the other disk would serve much better than one with this disk. */
    public boolean isMuchWorseThan(DiskHealth other) {
        return state.compareTo(other.state) > 0
                && latencyMillis >= Math.max(SLOW_MILLIS, FASTER_FACTOR * other.latencyMillis);
    }
}
