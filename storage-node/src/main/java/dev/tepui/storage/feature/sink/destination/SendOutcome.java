package dev.tepui.storage.feature.sink.destination;

/** The result of one attempt to send changes to a {@link Destination}. Immutable. */
public sealed interface SendOutcome {
    /** The status value for an attempt without an HTTP response. */
    int NO_STATUS = 0;

    /** The destination accepted all changes. */
    record Accepted() implements SendOutcome {}

    /**
     * The destination accepted the changes before one that failed. Only that change is dead-lettered; the later ones
     * are sent again.
     *
     * @param index the index of the first failed change, which is also the number of accepted changes
     */
    record FailedAt(int index, Failed failure) implements SendOutcome {}

    /**
     * No attempt was made, for example because a Secret is missing or no function instance is connected. This never
     * counts as a retry, and never causes a dead letter.
     *
     * @param reason like {@link Failed#reason}
     */
    record Waiting(String reason) implements SendOutcome {}

    /** The attempt failed as a whole. */
    sealed interface Failed extends SendOutcome {
        /** The HTTP status, or {@link #NO_STATUS}. */
        int status();

        /** Appears in the Table's status, events and logs, so it never contains item data or credentials. */
        String reason();
    }

    /** The destination rejected at least one of the changes; a retry cannot succeed. */
    record Rejected(int status, String reason) implements Failed {}

    /** The function threw an error, timed out, exited or returned an invalid response. */
    record FunctionError(String reason) implements Failed {
        @Override
        public int status() {
            return NO_STATUS;
        }
    }

    /**
     * A transient failure; a retry may succeed.
     *
     * @param retryAfterMillis the delay that the destination requested; 0 if it specified none
     */
    record Unavailable(int status, String reason, long retryAfterMillis) implements Failed {
        /** A failure without an HTTP response. */
        public Unavailable(String reason) {
            this(NO_STATUS, reason, 0);
        }
    }
}
