package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import java.util.List;

/**
 * A job that puts the records in files of a bucket into an existing table. Unlike the parts of other jobs, its parts
 * resume from a checkpoint. See docs/decisions/backup-and-restore.md.
 *
 * @param tableId the generation of the table that receives the records
 * @param token the request's ClientToken
 * @param tier the request's PerformanceTier
 * @param request the StartBulkPutItems request as canonical JSON, with its defaults filled in
 * @param caller the client whose permissions the job needs for as long as it runs, as {@code access.StoredCallers}
 *     encodes it
 */
public record BulkPut(
        String tableName,
        String tableId,
        String token,
        String tier,
        String request,
        Bytes caller,
        BulkProgress progress)
        implements Job.Work {
    /** The reason for which a cancelled job stops. */
    public static final Job.Failure CANCELLED = new Job.Failure("RequestCancelled", "The request was cancelled");

    /** How long a client token identifies the first request that used it. Source: the API reference. */
    private static final long TOKEN_MILLIS = 8 * 3_600_000;

    /** Returns the bulk put that a client token identifies at the given time, or null. */
    public static Job withToken(Catalogue catalogue, String token, long nowMillis) {
        return catalogue.jobs().values().stream()
                .filter(job -> job.work() instanceof BulkPut put
                        && put.token.equals(token)
                        && job.beganAtMillis() > nowMillis - TOKEN_MILLIS)
                .findFirst()
                .orElse(null);
    }

    /** Returns the bulk puts that have not ended. */
    public static List<BulkPut> running(Catalogue catalogue) {
        return catalogue.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING && job.work() instanceof BulkPut)
                .map(job -> (BulkPut) job.work())
                .toList();
    }

    /** Whether a bulk put into the table has not ended. */
    public static boolean isRunningOn(Catalogue catalogue, Table table) {
        return running(catalogue).stream().anyMatch(put -> put.tableId.equals(table.id()));
    }

    @Override
    public boolean writesLikeAClient() {
        return true;
    }

    /** Returns the job's table, or null if it has been deleted or replaced by a restore in place. */
    public Table tableIn(Catalogue catalogue) {
        Table table = catalogue.get(tableName);
        return table != null && table.id().equals(tableId) && table.status() == Table.Status.ACTIVE ? table : null;
    }

    /** Returns a copy with other progress. */
    public BulkPut with(BulkProgress changed) {
        return new BulkPut(tableName, tableId, token, tier, request, caller, changed);
    }
}
