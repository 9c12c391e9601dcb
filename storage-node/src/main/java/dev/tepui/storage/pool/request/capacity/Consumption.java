package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.scaling.ScalableDimension;
import java.util.List;

/**
 * The recent capacity consumption of tables with limits, summed over all nodes. Only the catalogue leader has it, and
 * only since it became leader. Thread-safe and non-blocking.
 */
public interface Consumption {
    /** The number of minutes retained. */
    int MINUTES = 20;

    /**
     * The consumption in one whole minute.
     *
     * @param consumedUnits the capacity units consumed
     * @param rejectedUnits the units that throttled requests would have consumed, estimated from the admitted ones
     */
    record Minute(double consumedUnits, double rejectedUnits) {
        /** Returns the total demand: consumed plus throttled units. */
        public double requestedUnits() {
            return consumedUnits + rejectedUnits;
        }
    }

    /**
     * Returns the latest whole minutes, newest first: {@link #MINUTES} of them, or as many as are known. The history
     * starts no earlier than this node's leadership of the catalogue, and no earlier than the first consumption of the
     * limited capacity or the first call of this method for it. A newly provisioned table is therefore not mistaken for
     * an idle one. Empty if this node is not the leader.
     */
    List<Minute> lastMinutes(ScalableDimension of);
}
