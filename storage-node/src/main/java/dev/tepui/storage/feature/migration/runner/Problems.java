package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.OperationalException;

/** Describes failures for a migration's status, with a reason and advice. Pure. */
final class Problems {
    static final String INVALID_ITEM = "InvalidItem";
    static final String EXPORT_UNUSABLE = "ExportUnusable";

    static final Problem LATE_CHANGES_UNKNOWN = new Problem(
            "LateChangesUnknown",
            "The source's stream had a gap while late changes could still arrive, so the table may lack the last writes"
                    + " before the cutover. The migration ends only if you accept that by annotating the Table with"
                    + " tepui.dev/discard-late-changes=true.");

    private Problems() {}

    static Problem of(RuntimeException failure) {
        return switch (failure) {
            case SourceException source -> new Problem(reason(source.kind()), source.getMessage());
            case MigrationException found -> new Problem(found.reason(), found.getMessage());
            case OperationalException pool ->
                new Problem(
                        "TargetUnavailable",
                        "This pool cannot serve the migration: " + FailureReason.of(pool)
                                + ". Check the StoragePool's conditions.");
            default -> new Problem("InternalError", "An internal error occurred. Check the members' logs.");
        };
    }

    private static String reason(SourceException.Kind kind) {
        return switch (kind) {
            case CREDENTIALS_MISSING -> "CredentialsMissing";
            case ACCESS_DENIED -> "AccessDenied";
            case THROTTLED -> "Throttled";
            case NOT_FOUND -> "SourceNotFound";
            case UNREACHABLE -> "SourceUnreachable";
            case REJECTED -> "SourceRejected";
            case STREAM_DISABLED, STREAM_GAP -> "StreamDisabled";
            case STREAM_VIEW_TYPE_UNSUPPORTED -> "StreamViewTypeUnsupported";
            case INVALID_ITEM -> INVALID_ITEM;
            case EXPORT_UNUSABLE -> EXPORT_UNUSABLE;
        };
    }

    /** Whether a retry is likely to succeed soon, so that a single such failure is not worth reporting. */
    static boolean isTransient(RuntimeException failure) {
        return failure instanceof SourceException source
                ? source.kind() == SourceException.Kind.THROTTLED || source.kind() == SourceException.Kind.UNREACHABLE
                : failure instanceof OperationalException && !(failure instanceof MigrationException);
    }

    /** Describes the writes of a state that {@link RunnerState#lacksWrites}. */
    static Problem unapplied(RunnerState state) {
        String foreign = finding(
                state.unapplied(),
                "The source has writes that this table lacks",
                "Stop any client that still writes to the source.");
        String late = finding(
                state.late().unapplied(),
                "Writes from before the cutover arrived late and were not applied",
                "Their items had already been written or had expired in this table, or it did not accept late changes,"
                        + " as during a rollback.");
        return new Problem(
                foreign.isEmpty() ? "LateChangesNotApplied" : "SourceWrittenAfterCutover",
                foreign + late + "Do not replay the writes, because this table's items may be newer. Read each record"
                        + " from the source's stream within 24 hours, compare it with the item, and merge what is"
                        + " missing. The members log the records.");
    }

    private static String finding(RunnerState.Unapplied writes, String summary, String detail) {
        String records = writes.records().isEmpty()
                ? ""
                : "Their stream records (shard/sequence number) include " + String.join(", ", writes.records()) + ". ";
        return writes.count() == 0
                ? ""
                : summary + " (writes found: " + writes.count() + "). " + records + detail + " ";
    }

    static Problem reverseReplication(String failure) {
        return new Problem(
                "ReverseReplicationFailing",
                "Changes cannot be written to the source. They are kept and retried. Cause: " + failure);
    }
}
