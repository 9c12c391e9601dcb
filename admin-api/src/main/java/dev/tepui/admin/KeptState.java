package dev.tepui.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * A table or backup that the pool keeps after its resource was deleted. Times are in seconds since 1970.
 *
 * @param id the ID of the table or backup
 * @param name the name of the table or backup
 * @param tableName the name of the table, or of the backup's table
 * @param account the ID of the tenant's account; null for the pool's own namespace
 * @param note the text of the {@link Request}
 * @param keptUntil the time when the pool deletes it
 * @param evictedAt the time when the pool deleted the table early to free disk space; null while it is kept
 * @param definition the table's definition as in {@link TableState}; null for a backup and for an evicted table
 */
public record KeptState(
        Kind kind,
        String id,
        String name,
        String tableName,
        String account,
        String note,
        double deletedAt,
        double keptUntil,
        Double evictedAt,
        ObjectNode definition) {
    /** What is kept. */
    public enum Kind {
        TABLE,
        BACKUP
    }

    /**
     * The request {@code POST /v1/kept}, which deletes a table or backup so that the deletion can be undone.
     *
     * @param target the name of the table, or the ID of the backup
     * @param resource the UID of the resource that owns the table; null for any owner
     * @param seconds how long the pool keeps it
     * @param note text that the pool stores for the operator; may be null
     * @param discardUnreplicatedWrites whether the table may lose writes that other regions have not received
     */
    public record Request(
            Kind kind, String target, String resource, long seconds, String note, boolean discardUnreplicatedWrites) {}

    /** The request {@code PUT /v1/kept/ID}, which undoes the deletion; {@code resource} is the new owner's UID. */
    public record Undo(String resource) {}

    /** The response to {@code GET /v1/kept} and {@code GET /v1/accounts/kept}, oldest first. */
    public record Listing(List<KeptState> kept) {
        public Listing {
            kept = kept == null ? List.of() : List.copyOf(kept);
        }
    }
}
