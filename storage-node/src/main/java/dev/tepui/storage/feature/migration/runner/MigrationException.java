package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.task.OperationalException;

/** A problem that the runner has found itself. The message is meant for the status and says what to do. */
final class MigrationException extends OperationalException {
    private final String reason;

    /** {@code reason} is a CamelCase word, as in a condition. */
    MigrationException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    String reason() {
        return reason;
    }
}
