package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Position;
import java.util.concurrent.CompletionStage;

/**
 * A consumer of a table's changes, such as a global secondary index, a sink or another region. Consumers are compared
 * with {@code equals}. If one is replaced by a different one with the same capture, delivery continues with the new
 * one.
 */
public interface ChangeConsumer {
    /** Returns the name under which groups retain changes for this consumer. */
    String capture();

    /** Returns the consumer's kind, as shown in metrics. */
    String kind();

    /** Returns the user-visible name, which is unique per table and kind. */
    String name();

    /** Returns the maximum number of changes in a batch; at least 1. */
    default int changesMax() {
        return 500;
    }

    /** Returns the size of the stored changes at which a batch ends. */
    default int bytesMax() {
        return 256 << 10;
    }

    /** Returns how long a change may wait for its batch to fill. A consumer with a window has one batch in flight. */
    default long windowMillis() {
        return 0;
    }

    /**
     * Returns whether the backfill of existing items continues while changes are pending. Otherwise it advances only
     * when the consumer is idle, which may never happen if the consumer is slow to respond.
     */
    default boolean backfillsWhileBusy() {
        return false;
    }

    /**
     * Returns the maximum number of in-flight batches per group. A consumer that allows more than one must not depend
     * on their order, and may receive them and later ones again after a failure.
     */
    default int batchesMax() {
        return 1;
    }

    /**
     * Returns whether the backfill of existing items must include deleted ones. Such a consumer is another region, and
     * reads the items itself.
     */
    default boolean wantsDeletions() {
        return false;
    }

    /**
     * Delivers a batch of one group's changes, starting after the last completed call. Delivery is at least once: a
     * change may be repeated, in a different batch, after a failure, restart or failover. Non-blocking.
     *
     * @return a stage that completes once the effects are durable, with the position delivered up to: the batch's
     *     {@code upTo} or the position of one of its changes. It fails if the whole batch must be retried;
     *     {@link NotDeliveredException} specifies when
     */
    CompletionStage<Position> deliver(ChangeBatch batch);

    /** Releases the resources of a delivery that has ended. Its leadership is no longer held. Non-blocking. */
    default void release(Leadership leadership) {}
}
