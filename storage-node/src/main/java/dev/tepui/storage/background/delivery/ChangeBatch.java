package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import java.util.List;

/**
 * A batch of consecutive changes of one group.
 *
 * @param changes the changes in order; at least one
 * @param upTo the end of the batch; there is no change between the last of {@code changes} and this position
 * @param failures the count that the consumer passed in {@link NotDeliveredException} on the previous attempt to
 *     deliver the first change; otherwise 0
 * @param leadership the authority under which the batch is delivered
 * @param recordedAt the end of the entry that last recorded existing items for this consumer, see {@code Progress}
 */
public record ChangeBatch(
        int group, List<Change> changes, Position upTo, int failures, Leadership leadership, Position recordedAt) {

    /** Returns the changes without the backfill records that follow this consumer's own, which are for other ones. */
    List<Change> withoutLaterBackfill() {
        return changes.stream()
                .filter(change -> change.cause() != Change.Cause.BACKFILL
                        || !change.position().isAfter(recordedAt))
                .toList();
    }

    /**
     * Whether a record is an existing item that was recorded for this consumer, and not for another one. Only the last
     * such entry counts, because the next one is not written until its items have been delivered. That holds for
     * consumers with one batch in flight.
     */
    public boolean isOwnBackfill(Change change) {
        return change.cause() == Change.Cause.BACKFILL
                && change.kind() == Change.Kind.INSERT
                && change.position().index() == recordedAt.index();
    }
}
