package dev.tepui.storage.model.table;

/**
 * The state of one current or pending replica region of a global table.
 *
 * @param tableId the ID of the remote table to which changes are replicated; null if none are
 * @param isCopied whether the initial copy of this region's existing items is complete
 * @param reason a human-readable explanation of why it is not ACTIVE, or of what differs there; null if there is none
 */
public record TableReplica(String region, String tableId, boolean isCopied, Status status, String reason) {
    /** DynamoDB's replica status, as far as a replica can be in it here. */
    public enum Status {
        /** The replica is not complete yet. */
        CREATING,
        /** Replication runs in both directions, and the initial copy is complete. */
        ACTIVE,
        /** The region leaves as soon as it has received all local writes. */
        DELETING,
        /** The region has no such table, or none that can be joined. */
        CREATION_FAILED,
        /** The region has deleted its table, but keeps it. Changes wait for an undo. From pool version 16. */
        ARCHIVED
    }

    /** A region that has responded that it has no table of that name. */
    public static TableReplica missing(String region) {
        return new TableReplica(region, null, false, Status.CREATING, region + " has no table of that name");
    }

    /** This replica while its region keeps the deleted table. */
    public TableReplica archived() {
        return new TableReplica(
                region, tableId, isCopied, Status.ARCHIVED, region + " has deleted its table, and can still undo that");
    }

    /** Whether changes are captured for the region. */
    public boolean isJoined() {
        return tableId != null;
    }
}
