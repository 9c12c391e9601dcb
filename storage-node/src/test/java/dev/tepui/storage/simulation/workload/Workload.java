package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.SortedMap;

/** The use of one feature. Every method runs on a simulated thread, and fails the simulation by throwing. */
public interface Workload {
    /** Runs before the first write and the first fault. */
    default void prepare() {}

    /** Runs beside the faults and the other workloads. After a leap, it runs a second time. */
    default void run() {}

    /** Runs after all workloads have ended, and waits until the feature no longer changes the shared table. */
    default void settle() {}

    /** Runs after all workloads have ended, with the final items of the shared table by key. */
    default void check(SortedMap<String, JsonNode> items) {}
}
