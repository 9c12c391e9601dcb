package dev.tepui.storage.pool.request.admission;

import java.util.Locale;

/** The reason why a request that had to wait was not admitted. */
public enum Rejection {
    /** It waited for the maximum time. */
    TIMEOUT,
    /** The waiting requests held too much memory, and most of it was its table's. */
    MEMORY,
    /** Like the first two, but most of the table's waiting requests had its partition key. */
    HOT_KEY,
    /** Its client closed the connection. */
    DISCONNECTED;

    /** The value of the metric label {@code cause}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether more members would have prevented the rejection. */
    boolean showsLackOfCapacity() {
        return this == TIMEOUT || this == MEMORY;
    }
}
