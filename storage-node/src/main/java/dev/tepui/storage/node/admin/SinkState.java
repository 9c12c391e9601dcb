package dev.tepui.storage.node.admin;

import dev.tepui.storage.background.delivery.BackfillProgress;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;

/**
 * A stream sink of a table with its delivery progress.
 *
 * @param oldestSeconds the age of the oldest undelivered change; 0 if there is none
 * @param lastFailure the reason why delivery fails; null if no failure is known
 * @param snapshot the progress of the initial snapshot; null if the sink has none
 */
record SinkState(TableSink sink, long oldestSeconds, String lastFailure, BackfillProgress snapshot) {
    /** The state of a sink without an initial snapshot. */
    SinkState(TableSink sink, long oldestSeconds, String lastFailure) {
        this(sink, oldestSeconds, lastFailure, null);
    }

    /** Queries all groups; the stage never fails. Non-blocking. */
    static CompletionStage<SinkState> of(
            Groups groups, Table table, TableSink sink, ToLongFunction<Backlog> ageSeconds) {
        String capture = ConsumerPropagationStep.captureOf(sink);
        CompletionStage<BackfillProgress> snapshot = sink.start() == StreamSink.Start.SNAPSHOT
                ? BackfillProgress.of(groups, table.number(), capture)
                : CompletableFuture.completedFuture(null);
        return Backlog.of(groups, table.number(), capture)
                .thenCombine(
                        snapshot,
                        (backlog, items) ->
                                new SinkState(sink, ageSeconds.applyAsLong(backlog), backlog.failure(), items));
    }
}
