package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the undelivered changes of a table's removed sinks as dropped, and then runs {@link ConsumerPropagationStep},
 * which releases them. A group that has released them has none to count, so a retry counts only the remaining groups.
 */
public record CountingPropagationStep(
        ConsumerPropagationStep propagation, SinkObserver observer, PoolTime poolTime, Timing timer)
        implements TableStep {
    private static final Logger LOG = LoggerFactory.getLogger(CountingPropagationStep.class);

    /** A group stores a sink's position with a delay, so a sink that keeps up appears to lag by up to this time. */
    private static final long SAVE_LAG_MILLIS = 2_000;

    /** The removal may have to free a full disk, so a backlog that takes longer to read is counted only in part. */
    private static final long COUNT_MILLIS = 20_000;

    private static final int PAGE_CHANGES = 10_000;
    private static final int PAGE_BYTES = 256 << 10;

    /** A deletion that follows a removal at once would release the backlog too, so this step must precede it. */
    @Override
    public boolean isNeeded(Table table) {
        return propagation.isNeeded(table)
                || table.status() == Table.Status.DELETING
                        && !table.consumers().sinks().all().stream().allMatch(TableSink::isWanted);
    }

    @Override
    public boolean takesDeletedTables() {
        return true;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        return Stages.all(table.consumers().sinks().all().stream()
                        .filter(sink -> !sink.isWanted())
                        .map(sink -> new BacklogCount(this, table, sink).run()))
                .thenCompose(counted -> propagation.take(table));
    }

    /** One pass over the backlog of a sink. The changes after its removal were never meant for it. */
    private record BacklogCount(
            CountingPropagationStep step, Table table, TableSink sink, long removedAtMillis, long deadlineMillis) {
        BacklogCount(CountingPropagationStep step, Table table, TableSink sink) {
            this(step, table, sink, step.poolTime.timestampMillis(), step.timer.nowMillis() + COUNT_MILLIS);
        }

        CompletableFuture<Void> run() {
            return Stages.all(
                    IntStream.range(0, step.propagation.groups().count()).mapToObj(group -> countIn(group)));
        }

        /** An unavailable group must not keep the others from releasing their changes. */
        private CompletionStage<Void> countIn(int group) {
            return step.propagation
                    .groups()
                    .read(group, new Read.GetCaptures(table.number()), true)
                    .thenCompose(reply -> countIn(
                            group,
                            reply instanceof ReadReply.CapturesAre known
                                    ? known.captures().find(ConsumerPropagationStep.captureOf(sink))
                                    : null))
                    .exceptionally(failure -> {
                        LOG.warn(
                                "cannot count the backlog of a removed sink table={} sink={} group={}",
                                table.name(),
                                sink.name(),
                                group,
                                Stages.unwrap(failure));
                        return null;
                    });
        }

        private CompletionStage<Void> countIn(int group, Capture captureOrNull) {
            if (captureOrNull == null || !captureOrNull.isDelivered()) {
                return CompletableFuture.completedFuture(null);
            }
            boolean isFailing = captureOrNull.progress().failure() != null;
            return pageAfter(group, captureOrNull.progress().passed())
                    .thenCompose(page -> countFrom(group, isFailing || isOld(page) ? page : List.of()));
        }

        private boolean isOld(List<Change> page) {
            return !page.isEmpty() && page.getFirst().atMillis() < removedAtMillis - SAVE_LAG_MILLIS;
        }

        private CompletionStage<Void> countFrom(int group, List<Change> page) {
            int dropped = (int) page.stream()
                    .filter(change -> change.atMillis() <= removedAtMillis)
                    .filter(sink.sink().selection()::includes)
                    .count();
            if (dropped > 0) {
                step.observer.dropped(table.name(), sink.name(), dropped);
            }
            if (page.isEmpty() || page.getFirst().atMillis() > removedAtMillis) {
                return CompletableFuture.completedFuture(null);
            }
            if (step.timer.nowMillis() >= deadlineMillis) {
                LOG.warn(
                        "counted only a part of the backlog of a removed sink table={} sink={} group={}",
                        table.name(),
                        sink.name(),
                        group);
                return CompletableFuture.completedFuture(null);
            }
            // The timer keeps the stack short if reads complete at once.
            return step.timer
                    .after(0)
                    .thenCompose(next -> pageAfter(group, page.getLast().position()))
                    .thenCompose(next -> countFrom(group, next));
        }

        private CompletionStage<List<Change>> pageAfter(int group, Position after) {
            return step.propagation
                    .groups()
                    .read(group, new Read.GetChanges(table.number(), after, PAGE_CHANGES, PAGE_BYTES), true)
                    .thenApply(reply -> reply instanceof ReadReply.ChangesAre page ? page.changes() : List.of());
        }
    }
}
