package dev.tepui.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The small request and response bodies. */
public final class Bodies {
    private Bodies() {}

    /** The response to every request that has failed. */
    public record Failure(String error, String message) {}

    /** The request {@code POST /v1/form}. */
    public record Bootstrap(String poolId) {}

    /** The request {@code POST /v1/poison-entries/reject}; see {@link StoppedGroup#token}. */
    public record EntryRejection(String token) {}

    /**
     * The request {@code POST /v1/verify}. The member starts its scrub and the comparisons of the groups that it leads,
     * except those that have been verified since this time, or whose requested pass is running. The operator retries it
     * until everything has been verified, so the request need not survive a restart or a failover.
     */
    public record Verification(long sinceMillis) {}

    /** The response to {@code POST /v1/fences}. */
    public record FencingToken(long token) {}

    /** The request {@code POST /v1/fences/check}; {@code fence} may be null. */
    public record FenceCheck(String tableName, String fence) {}

    /** The response to a {@link FenceCheck}, which is a subset of {@link TableState}. */
    public record TableIdentity(String name, String id, String status, String resource) {}

    /** The request {@code POST /v1/backups}; {@code resource} is the UID of the Backup resource. */
    public record BackupRequest(String tableName, String name, String resource) {}

    /** The request {@code PUT /v1/takeover}: all pools that are lost, and the tables that are not to be recovered. */
    public record RecoveryDecision(List<String> lostPools, List<String> skip) {
        public RecoveryDecision {
            lostPools = lostPools == null ? List.of() : List.copyOf(lostPools);
            skip = skip == null ? List.of() : List.copyOf(skip);
        }
    }

    /** The response to {@code GET /v1/tables}. */
    public record TableList(List<TableState> tables) {
        public TableList {
            tables = tables == null ? List.of() : List.copyOf(tables);
        }
    }

    /** The response to {@code GET /v1/backups}. */
    public record BackupList(List<BackupState> backups) {
        public BackupList {
            backups = backups == null ? List.of() : List.copyOf(backups);
        }
    }

    /**
     * The request {@code POST /v1/clones}, which names a backup or a table.
     *
     * @param definition the CreateTable request of the new table, whose key must be that of the source
     * @param time the table's recovery point in epoch seconds; null for the latest
     */
    public record CloneRequest(JsonNode definition, String backupArn, String tableName, Long time) {}

    /**
     * The response to a {@link CloneRequest}, which only members interpret.
     *
     * @param restore describes the archive and the recovery point
     * @param token lets its bearer read that archive from the source's members
     */
    public record CloneGrant(String restore, String token) {}
}
