package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.RecoveryHistory;
import dev.tepui.storage.pool.control.catalogue.RecoveryHistory.Incarnation;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * RestoreTableToPointInTime: creates a table with the definition and the items that a table had at a point in time.
 * Unlike in DynamoDB, the source may have been deleted.
 */
record RestoreTableToPointInTime(BackupLookup lookup, Backups backups, RestoreRequestHandler restoring)
        implements Operation {
    /** The restore time that stands for the latest recovery point. */
    private static final long LATEST = Long.MAX_VALUE;

    private static final long SECOND_MILLIS = 1_000;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String source = call.scope().table(source(call.request()));
        long moment = restoreTime(call.request());
        return lookup.tables()
                .latest()
                .thenCompose(catalogue -> RecoveryHistory.of(
                                backups.groups(),
                                catalogue,
                                source,
                                backups.poolTime().agreedMillis())
                        .thenCompose(history ->
                                restore(call, select(call, catalogue.get(source), history, moment), moment)));
    }

    /** The incarnation that the request refers to. The latest recovery point is that of the current table, if any. */
    private Incarnation select(Call call, Table current, RecoveryHistory history, long moment) {
        Optional<Incarnation> ended = history.lastEnded();
        if (ended.isEmpty() && !BackupLookup.isVisible(current)) {
            throw ApiError.backupTableNotFound(history.name());
        }
        call.table(history.name());
        if (ended.isPresent() && moment != LATEST) {
            return history.at(moment)
                    .orElseThrow(
                            () -> ApiError.of(ApiError.Type.INVALID_RESTORE_TIME, history.describeMissing(moment)));
        }
        if (!BackupLookup.isVisible(current)) {
            return ended.orElseThrow();
        }
        if (!current.continuousBackups().enabled()) {
            throw unavailable("Point in time recovery is not enabled for table '" + current.name() + "'");
        }
        return history.incarnations().getFirst();
    }

    private CompletionStage<ResponseBody> restore(Call call, Incarnation source, long moment) {
        String obstacle = backups.unavailableReason();
        if (obstacle != null) {
            throw unavailable(obstacle);
        }
        Table table = source.table();
        long millis = within(source.times(), moment, table.name());
        return restoring.restore(
                call,
                table.definition(),
                new RestoreSource(null, table.name(), null, millis),
                new RestoreSummary(null, restoring.description().arn(table), millis));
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
        return name == null ? arn : name;
    }

    /** The requested restore time in epoch milliseconds, rounded to a whole second. */
    private static long restoreTime(Structure request) {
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
            throw ApiError.of(ApiError.Type.INVALID_RESTORE_TIME, "Table '" + table + "': " + times.describe(gap));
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
