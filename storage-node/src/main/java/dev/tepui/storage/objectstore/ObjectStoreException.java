package dev.tepui.storage.objectstore;

import dev.tepui.storage.task.OperationalException;

/** A failed object store operation. The message explains to an administrator how to fix the cause. */
public final class ObjectStoreException extends OperationalException {
    /** The cause of the failure. */
    public enum Kind {
        /** The object does not exist. */
        NO_SUCH_OBJECT,
        /** The bucket does not exist. */
        NO_SUCH_BUCKET,
        /** Access is denied. */
        DENIED,
        /** Credentials are missing or invalid, possibly only until they are refreshed. */
        CREDENTIALS,
        /** The store rejects the request as invalid, usually for the object's name. A retry cannot succeed. */
        REJECTED,
        /** The object exists, and a retention policy or a hold forbids overwriting and deleting it. */
        LOCKED,
        /** The store is out of space. */
        FULL,
        /** The store is unreachable, timed out, or reported a temporary failure. */
        UNAVAILABLE,
        /** The returned data differs from what was stored. */
        DAMAGED
    }

    private final Kind kind;

    /** Creates the exception with a message for an administrator. */
    public ObjectStoreException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Runs a request that changes an object, and returns false if the object is locked. Other failures are thrown. */
    static boolean runUnlessLocked(Runnable request) {
        try {
            request.run();
            return true;
        } catch (ObjectStoreException failure) {
            if (failure.kind != Kind.LOCKED) {
                throw failure;
            }
            return false;
        }
    }
}
