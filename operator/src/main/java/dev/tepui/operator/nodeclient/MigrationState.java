package dev.tepui.operator.nodeclient;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationProblem;

/**
 * The live migration of a table, as its pool reports it. Times are in seconds since 1970. A reference is null if the
 * value is unknown or does not apply, except for {@code definition} and {@code phase}.
 *
 * @param definition the migration as it was last declared
 * @param removed whether it was removed. Before the cutover, that pauses it and is reported as a problem
 * @param writable whether the table accepts the writes of clients
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MigrationState(
        Migration definition,
        boolean removed,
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
        MigrationProblem problem) {

    /**
     * A completed comparison with the source.
     *
     * @param token the token that requested it; null if there was none
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Verification(
            String token, long completionTime, long itemsCompared, long differences, long repaired) {}

    /** Whether the migration is over, and the pool is only deleting its remains. */
    public boolean hasEnded() {
        return removed && problem == null;
    }
}
