package dev.tepui.storage.api.backup;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.catalogue.Backups;
import dev.tepui.storage.pool.catalogue.RestorableTimes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.Structure;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** RestoreTableToPointInTime: a new table like one that is there, with the items that this had at a moment. */
record RestoreTableToPointInTime(BackupLookup lookup, Backups backups, Restoring restoring) implements Operation {
    /** What {@link #moment} says of a request for the latest moment. */
    private static final long LATEST = Long.MAX_VALUE;

    private static final long SECOND_MILLIS = 1_000;

    @Override
    public CompletionStage<Answer> handle(Call call) {
        String source = source(call.request());
        long moment = moment(call.request());
        return lookup.table(call, source).thenCompose(table -> {
            check(table);
            return RestorableTimes.of(
                            backups.groups(), table, backups.epochMillis().getAsLong())
                    .thenCompose(times -> {
                        long millis = within(times, moment, source);
                        return restoring.restore(
                                call,
                                table.definition(),
                                new RestoreSource(null, source, null, millis),
                                new RestoreSummary(null, restoring.description().arn(table), millis));
                    });
        });
    }

    private static String source(Structure request) {
        String name = request.string("SourceTableName");
        String arn = request.string("SourceTableArn");
        if (name == null && arn == null) {
            throw ApiError.validation("The parameter 'TableName' is required but was not present in the request");
        }
        if (name != null && arn != null) {
            throw ApiError.validation("Invalid Request: Must provide exactly one of: sourceTableArn, sourceTableName");
        }
        return TableName.resolve(name == null ? arn : name);
    }

    /** Epoch milliseconds of a whole second. */
    private static long moment(Structure request) {
        Double seconds = (Double) request.get("RestoreDateTime");
        boolean isLatest = request.isTrue("UseLatestRestorableTime");
        if (seconds != null && isLatest) {
            throw ApiError.validation("Invalid Request: Both RestoreDateTime and UseLatestRestorableTime cannot be set"
                    + " for point-in-time restore request. Please specify either RestoreDateTime time or"
                    + " UseLatestRestorableTime");
        }
        if (seconds == null && !isLatest) {
            throw ApiError.validation("Invalid Request: Either one of RestoreDateTime or UseLatestRestorableTime must"
                    + " be specified, but not both");
        }
        return isLatest ? LATEST : Math.round(seconds) * SECOND_MILLIS;
    }

    private void check(Table table) {
        if (!table.continuousBackups().enabled()) {
            throw unavailable("Point in time recovery is not enabled for table '" + table.name() + "'");
        }
        String obstacle = backups.obstacle();
        if (obstacle != null) {
            throw unavailable(obstacle);
        }
    }

    private static ApiError unavailable(String text) {
        return ApiError.of(ApiError.Type.POINT_IN_TIME_RECOVERY_UNAVAILABLE, text);
    }

    private static long within(RestorableTimes times, long moment, String table) {
        if (!times.areKnown()) {
            throw unavailable("Table '" + table + "' has not been copied to the object store yet. Please retry later");
        }
        if (moment == LATEST) {
            return times.latestMillis();
        }
        ArchiveGap gap = times.gapBetween(moment, moment);
        if (gap != null) {
            throw ApiError.of(ApiError.Type.INVALID_RESTORE_TIME, "Table '" + table + "': " + gap.describe());
        }
        if (!times.include(moment)) {
            throw ApiError.of(
                    ApiError.Type.INVALID_RESTORE_TIME,
                    "RestoreDateTime '" + Instant.ofEpochMilli(moment)
                            + "' must be within EarliestRestorableDateTime '"
                            + Instant.ofEpochMilli(times.earliestMillis()) + "' and LatestRestorableDateTime '"
                            + Instant.ofEpochMilli(times.latestMillis()) + "' for table '" + table + "'");
        }
        return moment;
    }
}
