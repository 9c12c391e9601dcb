package dev.tepui.storage.simulation.run;

import dev.tepui.storage.simulation.kernel.FaultPoints;
import java.util.Locale;

/**
 * One fault of a plan.
 *
 * @param number its name in the plan, which stays the same when other faults are left out
 * @param target selects the member or the members that it affects
 * @param awaitsStep whether it waits for one of the {@link FaultPoints}, and then usually affects that member
 */
record Fault(int number, Kind kind, int atMillis, int millis, int target, boolean awaitsStep) {
    enum Kind {
        CRASH,
        LEADER_CHANGE,
        POWER_FAILURE_OF_ALL,
        RESTART,
        PAUSE,
        ISOLATION,
        ONE_WAY_PARTITION,
        REGION_PARTITION,
        STALLED_THREADS,
        CONGESTION,
        LATE_MESSAGES,
        DUPLICATED_MESSAGES,
        LOST_MESSAGES,
        CLOCK_JUMP,
        FULL_VOLUME,
        NEARLY_FULL_VOLUMES,
        LOST_VOLUME,
        DAMAGED_READS,
        READ_ERRORS,
        DIVERGED_REPLICA,
        SLOW_OBJECT_STORE,
        FAILING_OBJECT_STORE,
        SLOW_SOURCE,
        FAILING_SOURCE,
        FAILING_SINK,
        SUSPENSION_OF_ALL
    }

    String name() {
        return "f" + number;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s %s after %.1f s for %.1f s", name(), kind, atMillis / 1e3, millis / 1e3);
    }
}
