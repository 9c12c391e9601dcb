package dev.tepui.storage.feature.migration.source.stream;

import java.time.Duration;

/**
 * The stream that a follower reads, and the time from which it needs the changes. Decides which records may be lost or
 * skipped without harm. Pure.
 *
 * @param sinceMillis the copy contains all earlier changes
 * @param isExport whether the copy is an export, so that the follower starts with the stream's oldest records
 */
record StreamOrigin(String streamArn, long sinceMillis, boolean isExport) {
    /** DynamoDB keeps records for 24 hours. One hour is a margin for clocks and for reading. */
    static final long RETAINED_MILLIS = Duration.ofHours(23).toMillis();

    /** DynamoDB rejects requests from a clock that differs from its own by more than this. */
    private static final long SKEW_MILLIS = Duration.ofMinutes(15).toMillis();

    /** Another pool may keep its records for less than a day, so a follower relies on no more than this. */
    private static final long SHORTEST_RETENTION_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Whether the copy certainly contains a change with this time. */
    boolean isCopied(long recordMillis) {
        return recordMillis < sinceMillis - SKEW_MILLIS;
    }

    /** The approximate time of a shard's position: that of its last record, or else of its creation. */
    long positionMillis(Shard shard) {
        return Math.max(shard.recordMillis(), Shard.createdMillis(shard.id(), sinceMillis));
    }

    /**
     * Whether the records that the source has trimmed after a shard's position were not needed. That is so if the
     * position has merely aged out, as on an idle shard, while all more recent changes have been delivered.
     *
     * @param coveredMillis all changes before this time are in the copy or have been delivered
     */
    boolean isHarmlessTrim(Shard shard, long coveredMillis, long nowMillis) {
        boolean isBeforeExport = isExport && coveredMillis == sinceMillis;
        return nowMillis - positionMillis(shard) > RETAINED_MILLIS
                && nowMillis - coveredMillis < (isBeforeExport ? RETAINED_MILLIS : SHORTEST_RETENTION_MILLIS);
    }
}
