package dev.tepui.storage.model.table;

/**
 * The pool-wide settings for deleting expired items.
 *
 * @param rate the maximum number of items per second that all nodes together delete, 1 to {@link #RATE_MAX}
 * @param paused whether deletion is paused
 */
public record SweepSettings(int rate, boolean paused) {
    /** An upper bound for arithmetic, far above what a pool can achieve. */
    public static final int RATE_MAX = 1_000_000;

    /** The default, which a pool stores when it reaches version 16. */
    public static final SweepSettings UNLIMITED = new SweepSettings(RATE_MAX, false);

    /** The settings of a catalogue that has stored none. Old logs depend on them. */
    public static final SweepSettings STANDARD = new SweepSettings(2_000, false);

    /** Checks the rate. */
    public SweepSettings {
        if (rate < 1 || rate > RATE_MAX) {
            throw new IllegalArgumentException("the rate must be 1 to " + RATE_MAX + " items per second, not " + rate);
        }
    }
}
