package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.time.Instant;

/**
 * The time range of an export: the items at a point in time, or the changes between two points. Times are epoch
 * milliseconds of whole seconds.
 *
 * @param fromMillis the start of an incremental export; 0 for a full export
 */
record ExportWindow(long fromMillis, long toMillis) {
    private static final long SECOND_MILLIS = 1_000;

    /** Ensures that the export contains every write before the request, even if a clock is slightly ahead. */
    private static final long MARGIN_MILLIS = 1_000;

    private static final String PERIOD = "Incremental export period ";

    /** Reads the window from a request, and validates it as far as possible without the table's recovery points. */
    static ExportWindow of(Structure request, Table table, long nowMillis) {
        Structure changes = request.structure("IncrementalExportSpecification");
        if (changes == null) {
            long at = millis(request, "ExportTime", nowMillis);
            if (at > nowMillis || at < table.createdAtMillis()) {
                throw invalid("Export Time is invalid");
            }
            return new ExportWindow(0, wholeSecond(request.has("ExportTime") ? at : nowMillis + MARGIN_MILLIS));
        }
        long from = millis(changes, "ExportFromTime", 0);
        long to = millis(changes, "ExportToTime", nowMillis);
        if (from < table.createdAtMillis()) {
            throw invalid(
                    PERIOD + "from time cannot be less than the table creation time : " + Instant.ofEpochMilli(from));
        }
        if (to > nowMillis) {
            throw invalid(PERIOD + "to time cannot be greater than the current time : " + Instant.ofEpochMilli(to));
        }
        if (wholeSecond(from) >= wholeSecond(to)) {
            throw invalid(PERIOD + "from time should not be greater or equal to incremental export period to time");
        }
        return new ExportWindow(
                wholeSecond(from), wholeSecond(changes.has("ExportToTime") ? to : nowMillis + MARGIN_MILLIS));
    }

    /** Rejects times that are in an archive gap or before the table's first full copy. */
    void check(RestorableTimes times) {
        long first = fromMillis == 0 ? toMillis : fromMillis;
        // Not the recovery window: a gap may have emptied it, and an export can wait for a later recovery point.
        if (times.lastMillis() < times.firstMillis() || first < times.firstMillis()) {
            throw invalid("Point in Time Recovery is not available for specified export time");
        }
        ArchiveGap gap = times.gapBetween(first, toMillis);
        if (gap != null) {
            throw invalid(times.describe(gap));
        }
    }

    private static ApiError invalid(String message) {
        return ApiError.of(ApiError.Type.INVALID_EXPORT_TIME, message);
    }

    private static long millis(Structure structure, String member, long otherwise) {
        Double seconds = (Double) structure.get(member);
        return seconds == null ? otherwise : Math.round(seconds * SECOND_MILLIS);
    }

    /** Rounds up, so that adjacent windows stay adjacent. */
    private static long wholeSecond(long millis) {
        return Math.ceilDiv(millis, SECOND_MILLIS) * SECOND_MILLIS;
    }
}
