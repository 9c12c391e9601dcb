package dev.tepui.storage.model.changelog;

import java.time.Instant;

/**
 * Recovery points that cannot be restored because objects of the archive are missing. Epoch milliseconds, whole
 * seconds.
 *
 * @param fromMillis the first such recovery point
 * @param untilMillis the first recovery point that can be restored again; {@link #OPEN} until there is a new full copy
 */
public record ArchiveGap(long fromMillis, long untilMillis) {
    /** The end of a gap that no full copy has closed yet. */
    public static final long OPEN = Long.MAX_VALUE;

    /** Whether every later recovery point is affected. */
    public boolean isOpen() {
        return untilMillis == OPEN;
    }

    /** Returns the bounds for a message. */
    public String period() {
        return "from " + Instant.ofEpochMilli(fromMillis)
                + (isOpen() ? " until the next full copy" : " until " + Instant.ofEpochMilli(untilMillis));
    }

    /** Whether the gap contains a recovery point from {@code firstMillis} to {@code lastMillis}, both inclusive. */
    public boolean overlaps(long firstMillis, long lastMillis) {
        return fromMillis <= lastMillis && firstMillis < untilMillis;
    }
}
