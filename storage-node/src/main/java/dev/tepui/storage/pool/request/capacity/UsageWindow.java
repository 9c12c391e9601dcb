package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.pool.request.capacity.Consumption.Minute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A ring buffer of the consumed and throttled units in each of the last {@link Consumption#MINUTES} minutes and in the
 * current one. Not thread-safe.
 */
final class UsageWindow {
    private static final int KEPT = Consumption.MINUTES + 1;

    private final double[] consumed = new double[KEPT];
    private final double[] rejected = new double[KEPT];

    /** The newest minute that has a slot. The slots of expired minutes are reused. */
    private long latest;

    void add(long minute, double consumedUnits, double rejectedUnits) {
        advanceTo(minute);
        consumed[slot(minute)] += consumedUnits;
        rejected[slot(minute)] += rejectedUnits;
    }

    /** Returns the {@code count} minutes before the given one, newest first. */
    List<Minute> before(long minute, int count) {
        advanceTo(minute);
        List<Minute> minutes = new ArrayList<>(count);
        for (int ago = 1; ago <= count; ago++) {
            int place = slot(minute - ago);
            minutes.add(new Minute(consumed[place], rejected[place]));
        }
        return minutes;
    }

    private void advanceTo(long minute) {
        if (minute - latest >= KEPT) {
            Arrays.fill(consumed, 0);
            Arrays.fill(rejected, 0);
            latest = minute;
        }
        while (latest < minute) {
            latest++;
            consumed[slot(latest)] = 0;
            rejected[slot(latest)] = 0;
        }
    }

    private static int slot(long minute) {
        return Math.floorMod(minute, KEPT);
    }
}
