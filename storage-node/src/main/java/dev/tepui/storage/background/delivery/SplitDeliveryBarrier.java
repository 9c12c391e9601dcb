package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Holds back delivery from a group created by a split until its parent's earlier changes have been delivered. This
 * preserves the order of each item's changes across the split.
 *
 * @param capture the consumer's capture
 */
record SplitDeliveryBarrier(Groups groups, int table, String capture) {
    /**
     * Returns whether the consumer has received all changes that precede the group's own log.
     *
     * @param known the consumer's capture in the group
     */
    CompletionStage<Boolean> isDelivered(int group, Capture known) {
        Optional<Split> origin = groups.layout().origin(group);
        Position passed = known.progress().passed();
        // A capture of retained changes may start after the split in this group, and before it in the parent.
        return origin.isEmpty() || passed.isAfter(Position.endOf(origin.get().index())) && passed.isAfter(known.from())
                ? CompletableFuture.completedFuture(true)
                : hasPassed(origin.get());
    }

    private CompletionStage<Boolean> hasPassed(Split origin) {
        return groups.read(origin.parent(), new Read.GetCaptures(table), true).thenCompose(reply -> {
            Capture known =
                    reply instanceof ReadReply.CapturesAre are ? are.captures().find(capture) : null;
            if (known == null || !known.isDelivered()) {
                // The consumer needs no more changes, and this group is about to learn that too.
                return CompletableFuture.completedFuture(true);
            }
            // The stored position may lag, and is not updated while nothing changes.
            Position passed = known.progress().passed();
            return groups.read(origin.parent(), new Read.GetChanges(table, passed, 1, 1), true)
                    .thenCompose(page -> hasPendingChangeBefore(page, origin)
                            ? CompletableFuture.completedFuture(false)
                            // A parent without pending changes may still be waiting for its own parent.
                            : isDelivered(origin.parent(), known));
        });
    }

    /** Returns whether the first pending change precedes the split. */
    private static boolean hasPendingChangeBefore(ReadReply page, Split origin) {
        return page instanceof ReadReply.ChangesAre are
                && !are.changes().isEmpty()
                && are.changes().getFirst().position().index() <= origin.index();
    }
}
