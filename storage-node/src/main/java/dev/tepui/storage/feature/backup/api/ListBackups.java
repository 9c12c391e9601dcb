package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** ListBackups: lists the backups of one table or of all, including deleted tables. Paginated, oldest first. */
record ListBackups(BackupLookup lookup, BackupDescription description) implements Operation {
    /** Source: the API reference. */
    private static final int PAGE_MAX = 100;

    private static final String START = "The supplied ExclusiveStartBackupArn ";

    /**
     * The filter of a request.
     *
     * @param table null for all tables
     * @param type null for all types
     * @param fromMillis the lower bound of the creation time; inclusive, like {@code toMillis}
     */
    private record Filter(String table, String type, long fromMillis, long toMillis) {
        static Filter of(Call call) {
            Structure request = call.request();
            String table = request.string("TableName");
            String type = request.string("BackupType");
            long from = millis(request, "TimeRangeLowerBound", Long.MIN_VALUE);
            long to = millis(request, "TimeRangeUpperBound", Long.MAX_VALUE);
            if (from > to) {
                throw ApiError.invalidParameter("Time range lower bound must be less than or equal to upper bound");
            }
            return new Filter(
                    table == null ? null : call.tableName(),
                    type == null ? Backup.Type.USER.name() : type.equals("ALL") ? null : type,
                    from,
                    to);
        }

        private static long millis(Structure request, String member, long otherwise) {
            Double seconds = (Double) request.get(member);
            return seconds == null ? otherwise : Math.round(seconds * 1_000);
        }

        boolean accepts(Backup backup) {
            return (table == null || table.equals(backup.table().name()))
                    && (type == null || type.equals(backup.type().name()))
                    && fromMillis <= backup.createdAtMillis()
                    && backup.createdAtMillis() <= toMillis;
        }
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String start = request.string("ExclusiveStartBackupArn");
        BackupArn after =
                start == null ? null : BackupArn.parse(call.scope(), start, START + "is not a valid backup arn");
        Filter filter = Filter.of(call);
        if (after != null && filter.table() != null && !filter.table().equals(after.table())) {
            throw ApiError.validation("Invalid Request: " + START + "does not match the table name predicate");
        }
        int most = request.has("Limit") ? request.number("Limit").intValue() : PAGE_MAX;
        return lookup.tables().latest().thenApply(catalogue -> {
            // The smallest ID after the exclusive start ID.
            Collection<Backup> rest = after == null
                    ? catalogue.backups().values()
                    : catalogue.backups().tailMap(after.id() + "\0").values();
            List<Backup> found = rest.stream()
                    .filter(backup -> call.account().owns(backup.table().name()))
                    .filter(backup -> filter.accepts(backup) && !lookup.hasExpired(backup))
                    .limit(most + 1L)
                    .toList();
            List<Backup> page = found.subList(0, Math.min(most, found.size()));
            return out -> {
                out.beginObject().name("BackupSummaries").beginArray();
                page.forEach(backup -> description.writeSummary(out, backup));
                out.endArray();
                if (page.size() < found.size()) {
                    out.member("LastEvaluatedBackupArn", description.arn(page.getLast()));
                }
                out.endObject();
            };
        });
    }
}
