package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Queries all groups for the progress of replicating a table to another region. */
public record ReplicationProgress(Groups groups, Table table, TableReplica replica) {
    /**
     * Returns the time before which all writes have been sent. It is 0 while the initial copy is incomplete or a group
     * does not respond. Never fails.
     */
    public CompletionStage<Long> untilMillis() {
        CompletionStage<Long> all = CompletableFuture.completedFuture(Long.MAX_VALUE);
        for (int group = 0; group < groups.count(); group++) {
            all = all.thenCombine(untilMillis(group).exceptionally(silent -> 0L), Math::min);
        }
        return all;
    }

    /** Returns whether the initial copy of existing items is still in progress. Never fails. */
    public CompletionStage<Boolean> isCopying() {
        CompletionStage<Boolean> any = CompletableFuture.completedFuture(false);
        for (int group = 0; group < groups.count(); group++) {
            any = any.thenCombine(
                    groups.read(group, new Read.GetCaptures(table.number()), true)
                            .thenApply(reply -> capture(reply) != null && !isCopied(capture(reply)))
                            .exceptionally(silent -> false),
                    Boolean::logicalOr);
        }
        return any;
    }

    private CompletionStage<Long> untilMillis(int group) {
        return groups.read(group, new Read.GetCaptures(table.number()), true).thenCompose(reply -> {
            if (reply instanceof ReadReply.NoSuchTable) {
                return CompletableFuture.completedFuture(Long.MAX_VALUE);
            }
            Capture capture = capture(reply);
            return capture == null || !isCopied(capture)
                    ? CompletableFuture.completedFuture(0L)
                    : groups.read(
                                    group,
                                    new Read.GetChanges(
                                            table.number(), capture.progress().passed(), 1, 1),
                                    true)
                            .thenApply(
                                    page -> page instanceof ReadReply.ChangesAre are ? firstMillis(are.changes()) : 0L);
        });
    }

    private static long firstMillis(List<Change> waiting) {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().atMillis();
    }

    private Capture capture(ReadReply replyOrNull) {
        return replyOrNull instanceof ReadReply.CapturesAre known
                ? known.captures().find(ConsumerPropagationStep.captureOf(replica))
                : null;
    }

    private static boolean isCopied(Capture capture) {
        return capture.isDelivered() && capture.progress().hasAllItems();
    }
}
