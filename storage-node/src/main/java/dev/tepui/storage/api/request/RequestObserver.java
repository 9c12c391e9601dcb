package dev.tepui.storage.api.request;

import dev.tepui.storage.api.operation.TableUsageObserver;

/**
 * Is notified of every completed request, for metrics. Called on event loops, so it must be fast and must not throw.
 */
@FunctionalInterface
public interface RequestObserver {
    /** The {@code result} of a request that succeeded. */
    String OK = "OK";

    /**
     * Called when a response has been sent.
     *
     * @param operation the operation's name, or {@code Unknown}
     * @param table the table's name, or null if the request has no table or the table does not exist
     * @param result {@link #OK} or the error's type without namespace, such as {@code ValidationException}
     * @param nanos the time from the request's last byte until the response is handed to the network
     */
    void responded(String operation, String table, String result, long nanos);

    /** Called after {@link #responded} for a request that was authenticated and parsed. */
    default void completed(CompletedRequest request) {}

    /** The observer of the capacity that requests consume. */
    default TableUsageObserver usage() {
        return TableUsageObserver.NONE;
    }
}
