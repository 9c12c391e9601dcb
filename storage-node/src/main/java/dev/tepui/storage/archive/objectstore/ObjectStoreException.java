package dev.tepui.storage.archive.objectstore;

import dev.tepui.storage.task.OperationalException;

/** The object store has not done what it was asked for; the message tells people what to do about it. */
public final class ObjectStoreException extends OperationalException {
    /** Reasons. */
    public enum Kind {
        /** There is no object of that name. */
        NO_SUCH_OBJECT,
        /** There is no such bucket. */
        NO_SUCH_BUCKET,
        /** It does not allow that. */
        DENIED,
        /** It does not know who asks: credentials are missing or wrong, maybe only until new ones have come. */
        CREDENTIALS,
        /** The store rejects the request as invalid, usually for the object's name. A retry cannot succeed. */
        REJECTED,
        /** It has no room. */
        FULL,
        /** It cannot be reached, takes too long, or says that it cannot now. */
        UNAVAILABLE,
        /** What it gives is not what was stored. */
        DAMAGED
    }

    private final Kind kind;

    /** Creates the exception with a message for an administrator. */
    public ObjectStoreException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Why. */
    public Kind kind() {
        return kind;
    }
}
