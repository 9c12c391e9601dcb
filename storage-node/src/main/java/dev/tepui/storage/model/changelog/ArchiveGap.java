package dev.tepui.storage.model.changelog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Recovery points that cannot be restored because changes were never archived, or objects are missing. Epoch
 * milliseconds, whole seconds.
 *
 * @param fromMillis the first such recovery point
 * @param untilMillis the first recovery point that can be restored again; {@link #OPEN} until there is a new full copy
 */
public record ArchiveGap(long fromMillis, long untilMillis) {
    /** The end of a gap that no full copy has closed yet. */
    public static final long OPEN = Long.MAX_VALUE;

    /** Returns the same recovery points as gaps in ascending order that neither overlap nor adjoin. */
    public static List<ArchiveGap> merged(List<ArchiveGap> gaps) {
        List<ArchiveGap> merged = new ArrayList<>();
        for (ArchiveGap gap : gaps.stream()
                .sorted(Comparator.comparingLong(ArchiveGap::fromMillis))
                .toList()) {
            ArchiveGap start =
                    merged.isEmpty() || merged.getLast().untilMillis < gap.fromMillis ? gap : merged.removeLast();
            merged.add(new ArchiveGap(start.fromMillis, Math.max(start.untilMillis, gap.untilMillis)));
        }
        return merged;
    }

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
