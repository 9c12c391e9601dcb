package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out whether the sinks of a sealed table have received everything, with consistent reads of all groups. */
record SinkBacklogs(AllGroups all, Table table) {
    /** Completes with the sinks that lack a change, or that match {@code isBehind} in a group, in their order. */
    CompletionStage<List<TableSink>> pending(Predicate<Progress> isBehind) {
        CompletionStage<List<TableSink>> pending = CompletableFuture.completedFuture(List.of());
        for (TableSink sink : table.consumers().sinks().wanted()) {
            CompletionStage<Boolean> any = CompletableFuture.completedFuture(false);
            for (int group = 0; group < all.layout().count(); group++) {
                any = any.thenCombine(hasBacklog(group, sink, isBehind), Boolean::logicalOr);
            }
            pending = pending.thenCombine(
                    any,
                    (before, lacks) -> lacks
                            ? Stream.concat(before.stream(), Stream.of(sink)).toList()
                            : before);
        }
        return pending;
    }

    private CompletionStage<Boolean> hasBacklog(int group, TableSink sink, Predicate<Progress> isBehind) {
        return all.groups()
                .read(group, new Read.GetCaptures(table.number()), true)
                .thenCompose(reply -> {
                    Capture capture = reply instanceof ReadReply.CapturesAre known
                            ? known.captures().find(ConsumerPropagationStep.captureOf(sink))
                            : null;
                    if (capture == null || !capture.isDelivered()) {
                        return CompletableFuture.completedFuture(false);
                    }
                    Read next = new Read.GetChanges(
                            table.number(), capture.progress().passed(), 1, 1);
                    return all.groups()
                            .read(group, next, true)
                            .thenApply(page -> isBehind.test(capture.progress())
                                    || page instanceof ReadReply.ChangesAre are
                                            && !are.changes().isEmpty());
                });
    }
}
