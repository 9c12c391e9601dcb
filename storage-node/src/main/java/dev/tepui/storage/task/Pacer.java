package dev.tepui.storage.task;

import java.util.function.BooleanSupplier;

/** Slows one background task down while clients need the member. Thread-safe. */
@FunctionalInterface
public interface Pacer {
    /** How fast a CPU compresses, encrypts and writes data. */
    int BYTES_PER_MICRO = 100;

    /** Never waits. */
    Pacer NONE = micros -> {};

    /**
     * Accounts for a step that took about this much CPU time, and blocks until the next step may begin. An interrupt
     * ends the wait and stays set.
     */
    void pace(long micros);

    /** Like {@link #pace}, for a step that has compressed, encrypted or written this many bytes. */
    default void paceBytes(long bytes) {
        pace(Math.ceilDiv(bytes, BYTES_PER_MICRO));
    }

    /** Returns a pacer that does not wait while a condition holds. */
    default Pacer unless(BooleanSupplier isUrgent) {
        return micros -> {
            if (!isUrgent.getAsBoolean()) {
                pace(micros);
            }
        };
    }
}
