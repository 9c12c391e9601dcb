package dev.tepui.storage.feature.sink;

import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.SinksJson;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.background.delivery.BackfillProgress;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;

/** Builds the state of a stream sink for the admin API. */
public final class SinkStates {
    private SinkStates() {}

    public static TableStates.Section section(Groups groups) {
        return (states, table, catalogue, now) -> TableStates.all(
                        table.consumers().sinks().wanted(),
                        sink -> of(groups, table, sink, backlog -> backlog.ageSeconds(now.orElse(0))))
                .thenAccept(sinks -> states.sinks = sinks);
    }

    /** Queries all groups; the stage never fails. Non-blocking. */
    static CompletionStage<TableState.Sink> of(
            Groups groups, Table table, TableSink sink, ToLongFunction<Backlog> ageSeconds) {
        String capture = ConsumerPropagationStep.captureOf(sink);
        CompletionStage<BackfillProgress> snapshot = sink.start() == StreamSink.Start.SNAPSHOT
                ? BackfillProgress.of(groups, table.number(), capture)
                : CompletableFuture.completedFuture(null);
        return Backlog.of(groups, table.number(), capture)
                .thenCombine(
                        snapshot,
                        (backlog, items) -> describe(sink, ageSeconds.applyAsLong(backlog), backlog.failure(), items));
    }

    /** {@code failure} and {@code snapshot} may be null. */
    public static TableState.Sink describe(
            TableSink sink, long oldestSeconds, String failure, BackfillProgress snapshot) {
        return new TableState.Sink(
                AdminJson.tree(out -> SinksJson.write(out, sink.sink())),
                sink.status().name(),
                oldestSeconds,
                failure,
                snapshot == null || !snapshot.isKnown()
                        ? null
                        : new TableState.Snapshot(!snapshot.isPending(), snapshot.percent()));
    }
}
