package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.migration.source.SourceException;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.OperationalException;

/** Describes failures for a migration's status, with a reason and advice. Pure. */
final class Problems {
    static final String INVALID_ITEM = "InvalidItem";
    static final String EXPORT_UNUSABLE = "ExportUnusable";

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

    static Problem unapplied(RunnerState.Unapplied writes) {
        String keys = writes.keys().isEmpty() ? "" : " Their keys include " + String.join(", ", writes.keys()) + ".";
        return new Problem(
                "SourceWrittenAfterCutover",
                "The source has writes that this table lacks (writes found: " + writes.count() + ")." + keys
                        + " Either a client wrote to the source after the cutover, or a write arrived after its item"
                        + " had changed here. Stop any such client, and repeat the writes here. The members log the"
                        + " keys.");
    }

    static Problem reverseReplication(String failure) {
        return new Problem(
                "ReverseReplicationFailing",
                "Changes cannot be written to the source. They are kept and retried. Cause: " + failure);
    }
}
