package dev.tepui.storage.feature.sink.destination;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * One member's connection to the destination of one sink, shared by all groups that the member leads. It makes single
 * attempts; the caller filters, batches, retries and stores the position. Thread-safe and non-blocking.
 */
public interface Destination {
    /** Opens the destinations of one kind of target. */
    @FunctionalInterface
    interface Factory {
        /**
         * Opens a destination just before this member's first attempt. It must neither block nor fail; connection
         * problems are outcomes of {@link #send}.
         */
        Destination open(Table table, TableSink sink);
    }

    /**
     * Makes one attempt to deliver changes. Calls may be concurrent, but a group's concurrent calls have no partition
     * key in common.
     *
     * @param from names the changes' group. Once it is no longer held, queued changes must not be sent, because they
     *     could overtake those of the next leader
     * @param changes at least one change, in order; those with the cause BACKFILL belong to the initial snapshot
     * @return a stage that never completes exceptionally. The destination enforces the sink's timeout
     */
    CompletionStage<SendOutcome> send(Leadership from, List<Change> changes);

    /**
     * Makes one attempt to write changes to the destination's own dead-letter target. It is called only if the sink has
     * a dead-letter target that is not a URL. Every outcome other than {@code Accepted} is retried.
     */
    default CompletionStage<SendOutcome> deadLetter(Leadership from, List<Change> changes, SendOutcome.Failed reason) {
        throw new UnsupportedOperationException("this destination has no dead-letter target of its own");
    }

    /**
     * Releases the destination, because the sink was changed or removed, or the member leads no group any more. No
     * leadership is held any more. Attempts in flight may complete with any outcome that is true.
     */
    default void close() {}
}
