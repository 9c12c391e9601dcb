package dev.tepui.storage.node;

import java.util.concurrent.CompletionStage;

/** The ports on which a node listens. A node calls the methods that act in the order of their declaration. */
public interface Listeners extends AutoCloseable {
    /** Starts to serve other regions. */
    CompletionStage<Void> openToRegions();

    /** Starts to serve clients and functions. */
    CompletionStage<Void> openToClients();

    /** Whether clients are served. */
    boolean isListening();

    /** Returns the number of requests that were rejected because large requests had exhausted the memory. */
    long rejected();

    /** Completes with the reason when the process must be restarted. */
    CompletionStage<String> restartRequired();

    /** Begins the shutdown: asks clients to close their connections, and no longer requires a restart. */
    void windDown();

    /** Stops serving clients and functions, and completes when their requests have ended. */
    CompletionStage<Void> drain();

    /** Stops serving other regions. Blocks. */
    void closeToRegions();

    /** Closes the admin port. */
    @Override
    void close();
}
