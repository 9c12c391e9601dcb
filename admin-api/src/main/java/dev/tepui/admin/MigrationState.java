package dev.tepui.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The live migration of a table, as its pool reports it. Times are in seconds since 1970. A reference is null if the
 * value is unknown or does not apply, except for {@code definition} and {@code phase}.
 *
 * @param definition the migration as it was last declared
 * @param removed whether it was removed. Before the cutover, that pauses it and is reported as a problem
 * @param awaitsLateChanges whether it was removed after the cutover, and still follows the source for late changes
 * @param writable whether the table accepts the writes of clients
 */
public record MigrationState(
        ObjectNode definition,
        @JsonInclude(NON_DEFAULT) boolean removed,
        @JsonInclude(NON_DEFAULT) boolean awaitsLateChanges,
        String phase,
        boolean writable,
        String message,
        long itemsCopied,
        long itemsTotal,
        int segmentsDone,
        int segments,
        long changesApplied,
        Long lagSeconds,
        Long reverseLagSeconds,
        Long lastSourceWriteTime,
        boolean sourceStillWritten,
        Long cutoverTime,
        Verification lastVerification,
        Problem problem) {

    /** A declared migration that has only this member, with the value true, is a removal that does not wait. */
    public static final String DISCARD_LATE_CHANGES = "discardLateChanges";

    /** What keeps the migration from proceeding, with a reason in CamelCase. */
    public record Problem(String reason, String message) {}

    /**
     * A completed comparison with the source.
     *
     * @param token the token that requested it; null if there was none
     */
    public record Verification(
            String token, long completionTime, long itemsCompared, long differences, long repaired) {}

    /** Whether the migration is over, and the pool is only deleting its remains. */
    public boolean hasEnded() {
        return removed && !awaitsLateChanges && problem == null;
    }
}
