package dev.tepui.storage.task;

/**
 * A failure that is expected in normal operation, such as a leader change, a lost quorum or an unavailable object
 * store. Background tasks log it without a stack trace. They treat every other exception except a timeout as a bug.
 */
public class OperationalException extends RuntimeException {
    /** Creates the exception without a stack trace. */
    public OperationalException(String message) {
        super(message, null, false, false);
    }

    /** Creates the exception with a stack trace. The cause may be null. */
    public OperationalException(String message, Throwable cause) {
        super(message, cause);
    }
}
