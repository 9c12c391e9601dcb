package dev.tepui.storage.feature.migration.source;

import dev.tepui.storage.task.OperationalException;

/** A failure of a migration's source. The message is meant for the table's status and contains no credentials. */
public final class SourceException extends OperationalException {
    /** The cause of a failure. A retry can succeed for all kinds but {@link #STREAM_GAP}. */
    public enum Kind {
        /** The Secret is missing or incomplete, or the pod has no AWS identity. */
        CREDENTIALS_MISSING,
        /** The source rejects the credentials, or their permissions are insufficient. */
        ACCESS_DENIED,
        /** The source throttles requests. */
        THROTTLED,
        /** The table, stream or shard does not exist. */
        NOT_FOUND,
        /** The source does not respond, or reports an internal error. */
        UNREACHABLE,
        /** The source rejects the request as invalid. */
        REJECTED,
        /** The table has no enabled stream. */
        STREAM_DISABLED,
        /** The stream's records have no new images. */
        STREAM_VIEW_TYPE_UNSUPPORTED,
        /** Changes may be lost: the stream was trimmed, disabled or replaced, or is invalid. */
        STREAM_GAP,
        /** The source returned a value that DynamoDB's data model does not allow. */
        INVALID_ITEM,
        /** The export is missing, inaccessible, incremental or damaged. */
        EXPORT_UNUSABLE
    }

    private final Kind kind;

    /** Creates the exception without a stack trace. */
    public SourceException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Returns the cause of the failure. */
    public Kind kind() {
        return kind;
    }
}
