package dev.tepui.storage.node.standalone;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.ForwardingGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Delays each read of a global secondary index until the index has all earlier writes, so that tests are repeatable.
 * This works only where one member leads all groups.
 */
record IndexAwaitingGroups(Groups groups, Supplier<NodeExtension.Host> host) implements ForwardingGroups {
    /** After this time, the read proceeds with the index as it is. */
    private static final long WAIT_MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(500, TimeUnit.MICROSECONDS, Runnable::run);

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        if (read instanceof Read.GetRange range) {
            for (Table table : host.get().pool().tables().current().tables().values()) {
                for (TableIndex index : table.consumers().indexes().all()) {
                    if (index.number() == range.table()) {
                        return awaitIndex(table, index).thenCompose(current -> groups.read(group, read, consistent));
                    }
                }
            }
        }
        return groups.read(group, read, consistent);
    }

    private CompletionStage<Void> awaitIndex(Table table, TableIndex index) {
        long deadlineNanos = System.nanoTime() + WAIT_MAX_NANOS;
        String capture = ConsumerPropagationStep.captureOf(index);
        return Stages.all(IntStream.range(0, groups.count())
                .mapToObj(group -> new Wait(table.number(), capture, group, deadlineNanos))
                .map(wait -> poll(wait, Long.MAX_VALUE)));
    }

    private record Wait(int table, String capture, int group, long deadlineNanos) {}

    /** {@code lastIndex} is the last log entry whose changes are awaited, so that later writes do not prolong it. */
    private CompletionStage<Void> poll(Wait wait, long lastIndex) {
        Position delivered = host.get().deliveries().delivered(wait.group(), wait.table(), wait.capture());
        Read pending = new Read.GetChanges(wait.table(), delivered == null ? Position.START : delivered, 1, 1);
        return groups.read(wait.group(), new Read.GetCaptures(wait.table()), true)
                .thenCombine(groups.read(wait.group(), pending, true), (captures, changes) -> {
                    if (!(captures instanceof ReadReply.CapturesAre known)
                            || !(changes instanceof ReadReply.ChangesAre page)
                            || page.changes().isEmpty()
                            || page.changes().getFirst().position().index() > lastIndex
                            || System.nanoTime() - wait.deadlineNanos() >= 0) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    return CompletableFuture.runAsync(() -> {}, AFTER_PAUSE)
                            .thenCompose(paused -> poll(wait, Math.min(lastIndex, known.appliedIndex())));
                })
                .thenCompose(next -> next);
    }

    @Override
    public Groups timedBy(Timeline request) {
        return new IndexAwaitingGroups(groups.timedBy(request), host);
    }
}
