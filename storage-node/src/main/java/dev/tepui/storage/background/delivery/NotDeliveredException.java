package dev.tepui.storage.background.delivery;

import dev.tepui.storage.task.OperationalException;

/** A consumer has not taken changes, and says how to go on. The message is for people to read. */
public final class NotDeliveredException extends OperationalException {
    /**
     * How to go on.
     *
     * @param afterMillis when the changes are to come again
     * @param changesMax how many at most
     * @param failures given back to the consumer with them, see {@link ChangeBatch}
     */
    public record Again(long afterMillis, int changesMax, int failures) {}

    private final transient Again again;

    /** Creates the exception, without a stack trace: nothing is wrong here. */
    public NotDeliveredException(String message, Again again) {
        super(message);
        this.again = again;
    }

    /** How to go on. */
    public Again again() {
        return again;
    }
}
