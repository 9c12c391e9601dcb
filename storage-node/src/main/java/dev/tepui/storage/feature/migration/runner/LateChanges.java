package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationSpec;
import java.util.List;

/**
 * What is known about the source's changes that were made before the cutover, but arrive after it. The stream has no
 * end marker, so they count as complete only after a long period without one. Times are epoch milliseconds, and 0 if
 * there is none. Immutable. Pure.
 *
 * @param arrivedMillis when the last one arrived
 * @param readMillis the time up to which the stream has been read without a gap since the cutover
 * @param unapplied those that the table lacks
 */
record LateChanges(long arrivedMillis, long readMillis, RunnerState.Unapplied unapplied) {
    static final LateChanges NONE = new LateChanges(0, 0, RunnerState.Unapplied.NONE);

    /** The longest quiet period, whichever the user has chosen, because this wait does not pause any writes. */
    private static final long WAIT_MILLIS = 1_000L * MigrationSpec.QUIET_SECONDS_MAX;

    /** The time up to which the stream must be read before the migration can end. */
    long awaitedMillis(Migration.Cutover cutover) {
        return Math.max(cutover.atMillis(), arrivedMillis) + WAIT_MILLIS;
    }

    boolean areComplete(Migration.Cutover cutover) {
        return readMillis >= awaitedMillis(cutover);
    }

    LateChanges arrivedAt(long millis) {
        return new LateChanges(Math.max(arrivedMillis, millis), readMillis, unapplied);
    }

    LateChanges readTo(long millis) {
        return new LateChanges(arrivedMillis, Math.max(readMillis, millis), unapplied);
    }

    LateChanges withUnapplied(long count, List<String> records) {
        return new LateChanges(arrivedMillis, readMillis, unapplied.plus(count, records));
    }
}
