package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.access.StoredCallers;
import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.Operation.ResponseBody;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.key.KeyRules;
import dev.tepui.storage.wire.shape.Structure;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** InspectChanges and UndoChanges: start a {@link ChangeJob}. Clients poll DescribeChangeJob for its result. */
record StartChangeJob(Tables tables, Backups backups, Function<Structure, ChangeRequest> parser) implements Operation {
    /** Every member keeps the request in memory. */
    private static final int REQUEST_MAX_LENGTH = 16 << 10;

    private static final long SECOND_MILLIS = 1_000;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        ChangeRequest request = parser.apply(call.request());
        return backups.groups()
                .repeatAfterSplits(() -> tables.latest().thenCompose(catalogue -> {
                    Table table = tableOf(call, catalogue);
                    return call.authorize(
                            () -> List.of(ItemPlan.ofFullScan(table, null)),
                            () -> begin(call, request, table, catalogue));
                }))
                .thenApply(reply -> {
                    if (reply instanceof Reply.JobIs(Job job)) {
                        return out ->
                                out.beginObject().member("JobId", job.id()).endObject();
                    }
                    throw ApiErrorMapper.of(reply);
                });
    }

    static Table tableOf(Call call, Catalogue catalogue) {
        Table table = catalogue.get(call.tableName());
        if (table == null || table.status() != Table.Status.ACTIVE) {
            throw ApiError.tableNotFound(call.tableName());
        }
        call.table(table.name());
        return table;
    }

    private CompletionStage<Reply> begin(Call call, ChangeRequest request, Table table, Catalogue catalogue) {
        String json = StructureJson.text(call.request());
        if (json.length() > REQUEST_MAX_LENGTH) {
            throw ApiError.validation("The request must not be longer than " + REQUEST_MAX_LENGTH + " characters");
        }
        if (request.key() != null) {
            KeyRules.checkItem(table.definition(), request.key());
        }
        if (!table.continuousBackups().enabled()) {
            throw unavailable("Point in time recovery is not enabled for table '" + table.name() + "'");
        }
        if (!catalogue.supports(PoolFeature.CHANGE_JOBS)) {
            throw unavailable("The pool can read a table's changes only when all its members have been upgraded");
        }
        long now = backups.poolTime().agreedMillis();
        return RestorableTimes.latest(backups.groups(), table, now).thenCompose(times -> {
            // An inspection covers what the recovery window has, but an undo must cover its whole period.
            boolean isInspection = ChangeRequest.isInspection(request.kind());
            long from = Math.max(millis(call, "FromTime", 0), isInspection ? times.earliestMillis() : 0);
            long nextSecond = GroupTime.nextSecond(now);
            long to = millis(call, "ToTime", nextSecond);
            check(from, to, nextSecond, times);
            Archive archive = times.archive(backups.pool().get(), table);
            ChangeJob work = new ChangeJob(
                    request.kind(),
                    table.name(),
                    archive,
                    from,
                    to,
                    json,
                    StoredCallers.encode(call.caller()),
                    0,
                    Collections.emptySortedMap());
            Job job = Job.begun(now, backups.random().getAsInt(), work, archive.groups());
            return backups.groups().write(Replica.CATALOGUE, new Command.BeginChangeJob(job), call.attempt("begin"));
        });
    }

    private static void check(long from, long to, long nextSecond, RestorableTimes times) {
        if (times.lastMillis() < times.firstMillis()) {
            throw unavailable("The table has no recovery point yet. Please retry later");
        }
        if (to > nextSecond) {
            throw invalid("The end of the period is in the future: " + Instant.ofEpochMilli(to));
        }
        if (from < times.firstMillis()) {
            throw invalid("The period begins before the table's first recovery point, "
                    + Instant.ofEpochMilli(times.firstMillis()));
        }
        if (from >= to) {
            throw invalid("The period must end after its start, " + Instant.ofEpochMilli(from));
        }
        // An undo also needs the changes since the period.
        ArchiveGap gap = times.gapBetween(from, nextSecond);
        if (gap != null) {
            throw invalid(times.describe(gap) + ". The changes since " + Instant.ofEpochMilli(from)
                    + " are therefore incomplete");
        }
    }

    private static long millis(Call call, String member, long otherwise) {
        Long seconds = call.request().number(member);
        return seconds == null ? otherwise : seconds * SECOND_MILLIS;
    }

    private static ApiError invalid(String message) {
        return ApiError.of(ApiError.Type.INVALID_RESTORE_TIME, message);
    }

    private static ApiError unavailable(String message) {
        return ApiError.of(ApiError.Type.POINT_IN_TIME_RECOVERY_UNAVAILABLE, message);
    }
}
