package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Operation.ResponseBody;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Writes the ContinuousBackupsDescription in the responses of DescribeContinuousBackups and UpdateContinuousBackups. As
 * in DynamoDB, ContinuousBackupsStatus is ENABLED for every table and guarantees nothing: only point-in-time recovery
 * determines what can be restored.
 */
record ContinuousBackupsDescription(Groups groups, LongSupplier epochMillis) {
    private static final long SECOND_MILLIS = 1_000;

    /** The response for a table. */
    CompletionStage<ResponseBody> of(Table table) {
        return RestorableTimes.of(groups, table, epochMillis.getAsLong())
                .thenApply(times -> out -> write(out, table.continuousBackups(), times));
    }

    private static void write(JsonOutput out, ContinuousBackups backups, RestorableTimes times) {
        out.beginObject()
                .name("ContinuousBackupsDescription")
                .beginObject()
                .member("ContinuousBackupsStatus", "ENABLED")
                .name("PointInTimeRecoveryDescription")
                .beginObject()
                .member("PointInTimeRecoveryStatus", backups.enabled() ? "ENABLED" : "DISABLED");
        if (backups.enabled()) {
            // Clients expect both times. While the range between them is empty, nothing can be restored.
            long since = backups.sinceMillis() / SECOND_MILLIS * SECOND_MILLIS;
            out.member("RecoveryPeriodInDays", backups.periodDays())
                    .name("EarliestRestorableDateTime")
                    .epochSeconds(times.areKnown() ? times.earliestMillis() : since)
                    .name("LatestRestorableDateTime")
                    .epochSeconds(times.areKnown() ? times.latestMillis() : since);
        }
        out.endObject().endObject().endObject();
    }
}
