package dev.tepui.storage;

import dev.tepui.testing.Slow;

/** The number of cases of an expensive random test. */
public final class RandomCases {
    private static final int QUICK_DIVISOR = 3;

    private RandomCases() {}

    /** Returns {@code full} if {@link Slow} tests are enabled, and otherwise a third of it. */
    public static int of(int full) {
        return Boolean.getBoolean(Slow.PROPERTY) ? full : Math.ceilDiv(full, QUICK_DIVISOR);
    }
}
