package dev.tepui.storage.background.sink;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.delivery.NotDeliveredException.Again;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.Endpoint;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.catalogue.ConsumerPropagationStep;
import io.cloudevents.CloudEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Sends a table's changes to one of its sinks. Each group has one batch in flight and sends the next only after the
 * receiver has accepted it, which preserves the order of each item's changes. Failed batches are retried.
 */
final class SinkConsumer implements ChangeConsumer {
    private static final PostOutcome.Unavailable TOO_OLD =
            new PostOutcome.Unavailable(PostOutcome.NO_STATUS, "older than maximumRecordAgeInSeconds", 0);

    private final SinkConsumers parts;
    private final Table table;
    private final StreamSink sink;
    private final String capture;
    private final ChangeEvents events;

    SinkConsumer(SinkConsumers parts, Table table, TableSink sink) {
        this.parts = parts;
        this.table = table;
        this.sink = sink.sink();
        this.capture = ConsumerPropagationStep.captureOf(sink);
        this.events = new ChangeEvents(table, sink.sink().selection().viewType(), parts.region());
    }

    @Override
    public String capture() {
        return capture;
    }

    @Override
    public String kind() {
        return SinkConsumers.KIND;
    }

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public int changesMax() {
        return sink.batchSize();
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        List<Change> wanted =
                batch.changes().stream().filter(sink.selection()::includes).toList();
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(batch.upTo());
        }
        long now = parts.epochMillis().getAsLong();
        List<Change> old = wanted.stream()
                .takeWhile(change -> sink.retryPolicy().isTooOld(change.atMillis(), now))
                .toList();
        if (!old.isEmpty()) {
            Position end =
                    old.size() == wanted.size() ? batch.upTo() : old.getLast().position();
            return abort(batch, old, TOO_OLD).thenApply(given -> end);
        }
        return post(sink.endpoint().target().describe(), wanted, change -> events.of(batch.group(), change))
                .thenCompose(outcome -> switch (outcome) {
                    case PostOutcome.Accepted taken -> CompletableFuture.completedFuture(batch.upTo());
                    case PostOutcome.Failed failed -> failed(batch, wanted, failed);
                });
    }

    private CompletionStage<Position> failed(ChangeBatch batch, List<Change> wanted, PostOutcome.Failed outcome) {
        RetryDecision.Attempt attempt =
                new RetryDecision.Attempt(wanted.size(), batch.changes().size(), batch.failures());
        return switch (RetryDecision.of(outcome, attempt, sink, parts.random().nextDouble())) {
            case RetryDecision.Abort abort -> abort(batch, wanted, outcome).thenApply(given -> batch.upTo());
            case RetryDecision.Retry(var again) ->
                CompletableFuture.failedFuture(new NotDeliveredException(outcome.reason(), again));
        };
    }

    /** Sends changes to the dead-letter target, or drops them if there is none. */
    private CompletionStage<Void> abort(ChangeBatch batch, List<Change> changes, PostOutcome.Failed reason) {
        Endpoint endpoint = sink.endpoint();
        if (!endpoint.hasDeadLetters()) {
            parts.observer().dropped(table.name(), sink.name(), changes.size());
            return CompletableFuture.completedFuture(null);
        }
        return post(
                        endpoint.deadLetterUrl(),
                        changes,
                        change -> events.deadLetter(batch.group(), change, reason, endpoint.target().describe()))
                .thenAccept(outcome -> {
                    if (outcome instanceof PostOutcome.Failed failed) {
                        int failures = batch.failures() + 1;
                        long pause = RetryDecision.pauseMillis(
                                failures, parts.random().nextDouble());
                        throw new NotDeliveredException(
                                "cannot send undeliverable records to the dead-letter target (" + reason.reason()
                                        + "): " + failed.reason(),
                                new Again(pause, batch.changes().size(), failures));
                    }
                    parts.observer().deadLettered(table.name(), sink.name(), changes.size());
                });
    }

    private CompletionStage<PostOutcome> post(String url, List<Change> changes, Function<Change, CloudEvent> event) {
        Post post = Post.of(
                url,
                changes.stream().map(event).toList(),
                sink.batchSize() > 1,
                sink.endpoint().timeoutSeconds() * 1_000L);
        return parts.poster()
                .post(post)
                .handle((response, failure) -> failure == null
                        ? PostOutcome.of(response, parts.epochMillis().getAsLong())
                        : PostOutcome.of(failure));
    }

    /** Equal as long as the table's identity and the sink are; the table's other properties are irrelevant here. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SinkConsumer that
                && table.id().equals(that.table.id())
                && capture.equals(that.capture)
                && sink.equals(that.sink);
    }

    @Override
    public int hashCode() {
        return capture.hashCode();
    }
}
