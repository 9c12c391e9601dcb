package dev.tepui.storage.group.store;

import java.util.function.LongSupplier;

/**
 * Decides whether a volume has room for sending or receiving the copy of a group. Copies may use three quarters of the
 * reserve, so that they work on every volume that accepts writes, and never fill it.
 *
 * @param reserveBytes follows an expansion of the volume
 */
public record CopySpace(LongSupplier freeBytes, LongSupplier reserveBytes) {
    public static final CopySpace UNLIMITED = new CopySpace(() -> 0, () -> 0);

    /** Whether the volume has so much room that a replica which is discarded now can be copied again. */
    public boolean allowsReplacement() {
        return freeBytes.getAsLong() >= reserveBytes.getAsLong() / 2;
    }

    /** Whether a copy may take further space. */
    public boolean allowsMore() {
        return freeBytes.getAsLong() >= reserveBytes.getAsLong() / 4;
    }
}
