package dev.tepui.storage.node.diagnostics;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Selects the slow requests to log. Each table gets one record per second, and one more whenever a request takes twice
 * as long, so a flood hides neither another table nor an outlier. Thread-safe.
 */
final class SlowRequestSampler {
    private static final int RECORDS_PER_SECOND = 20;

    /** The longest duration that has been logged in the current second, by table. */
    private final Map<String, Long> longest = new HashMap<>();

    private long second;
    private int records;
    private long omitted;

    /** Returns how many requests have been omitted since the previous record; empty if this one is omitted. */
    synchronized OptionalLong select(String tableOrNull, long nanos, long nowMillis) {
        if (nowMillis / 1_000 != second) {
            second = nowMillis / 1_000;
            records = 0;
            longest.clear();
        }
        if (records >= RECORDS_PER_SECOND || nanos < 2 * longest.getOrDefault(tableOrNull, 0L)) {
            omitted++;
            return OptionalLong.empty();
        }
        records++;
        longest.put(tableOrNull, nanos);
        OptionalLong before = OptionalLong.of(omitted);
        omitted = 0;
        return before;
    }
}
