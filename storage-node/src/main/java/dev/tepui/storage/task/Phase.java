package dev.tepui.storage.task;

import java.util.Locale;

/** Where a request spends its time, in the order in which it passes. docs/failures.md describes the phases. */
public enum Phase {
    PROCESSING,
    ADMISSION,
    FORWARDING,
    REPLICATION,
    DISK,
    RESPONSE;

    /** The name in logs and traces. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
