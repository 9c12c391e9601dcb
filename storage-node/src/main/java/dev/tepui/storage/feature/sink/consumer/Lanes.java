package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.feature.sink.consumer.Lane.Backoff;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Divides one group's changes by partition key among as many {@link Lane}s as the parallelization factor specifies. In
 * each call, the lanes make one attempt each, concurrently. The position advances only up to the first change that is
 * still pending in any lane. Calls must not overlap.
 */
final class Lanes {
    private final OpenSink sink;
    private final List<Lane> lanes;

    /** The backoff from a call that also made progress, which the next call reports. */
    private Backoff deferred;

    Lanes(OpenSink sink, Leadership leadership) {
        this.sink = sink;
        this.lanes = Stream.generate(() -> new Lane(sink, leadership))
                .limit(sink.sink().batching().parallelizationFactor())
                .toList();
    }

    /** See {@code ChangeConsumer.deliver}. */
    CompletionStage<Position> deliver(ChangeBatch batch) {
        if (deferred != null) {
            Backoff backoff = deferred;
            deferred = null;
            return CompletableFuture.failedFuture(notDelivered(backoff));
        }
        List<Change> pending = batch.changes().stream()
                .filter(change -> !laneOf(change).isDone(change) && sink.selects(batch, change))
                .toList();
        List<CompletableFuture<Optional<Backoff>>> attempts =
                lanes.stream().map(lane -> attempt(lane, pending)).toList();
        // Completes only when all attempts have ended, even if one fails, so that no retry overtakes them.
        return CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
                .thenApply(ended -> advance(
                        batch,
                        pending,
                        attempts.stream()
                                .flatMap(attempt -> attempt.resultNow().stream())
                                .max(Comparator.comparingLong(Backoff::millis))
                                .orElse(null)));
    }

    private CompletableFuture<Optional<Backoff>> attempt(Lane lane, List<Change> pending) {
        List<Change> own =
                pending.stream().filter(change -> laneOf(change) == lane).toList();
        return own.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.completedFuture(own).thenCompose(lane::attempt);
    }

    private Position advance(ChangeBatch batch, List<Change> pending, Backoff backoffOrNull) {
        Change first = pending.stream()
                .filter(change -> !laneOf(change).isDone(change))
                .findFirst()
                .orElse(null);
        if (first == null) {
            return batch.upTo();
        }
        int passed = batch.changes().indexOf(first);
        if (passed == 0) {
            throw notDelivered(backoffOrNull);
        }
        deferred = backoffOrNull;
        return batch.changes().get(passed - 1).position();
    }

    private NotDeliveredException notDelivered(Backoff backoff) {
        // The lanes limit their own batches and count their own failures.
        int changesMax = sink.sink().batchSize() * lanes.size();
        return new NotDeliveredException(
                backoff.reason(), new NotDeliveredException.Again(backoff.millis(), changesMax, 0));
    }

    private Lane laneOf(Change change) {
        return lanes.get(change.hash() % lanes.size());
    }
}
