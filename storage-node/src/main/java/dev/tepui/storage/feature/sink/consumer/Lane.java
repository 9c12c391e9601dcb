package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.delivery.NotDeliveredException.Again;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends the changes of a subset of a group's partition keys in order, one batch at a time, and remembers its retries.
 * Attempts must not overlap.
 */
final class Lane {
    static final SendOutcome.Waiting NOT_LEADER = new SendOutcome.Waiting("this member no longer leads the group");

    private static final SendOutcome.Failed TOO_OLD =
            new SendOutcome.Unavailable("older than maximumRecordAgeInSeconds");

    /** Limits the pause between checks for a missing Secret or function instance to 0.8 seconds. */
    private static final int WAITS_MAX = 3;

    /** Why and for how long the next attempt is delayed. */
    record Backoff(String reason, long millis) {}

    private final OpenSink sink;
    private final Leadership leadership;

    /** The last change that was accepted or aborted. It may be ahead of the delivery's position. */
    private Position done = Position.START;

    // The retry state of the first change after that one.
    private int eventsMax;
    private int failures;
    private int waits;

    Lane(OpenSink sink, Leadership leadership) {
        this.sink = sink;
        this.leadership = leadership;
        this.eventsMax = sink.sink().batchSize();
    }

    boolean isDone(Change change) {
        return !change.position().isAfter(done);
    }

    /** Makes one attempt with the first of the pending changes. Completes without a backoff only after progress. */
    CompletionStage<Optional<Backoff>> attempt(List<Change> pending) {
        List<Change> batch = pending.subList(0, Math.min(eventsMax, pending.size()));
        List<Change> old = batch.stream().takeWhile(sink::isTooOld).toList();
        if (!old.isEmpty()) {
            return abort(old, TOO_OLD);
        }
        List<Change> sent = sink.fitting(leadership.group(), batch);
        return sink.send(leadership, sent).thenCompose(outcome -> switch (outcome) {
            case SendOutcome.Accepted accepted -> CompletableFuture.completedFuture(pass(sent));
            case SendOutcome.Waiting(String reason) -> {
                waits = Math.min(waits + 1, WAITS_MAX);
                yield CompletableFuture.completedFuture(backOff(reason, waits));
            }
            case SendOutcome.FailedAt(int index, var failure) -> {
                if (index > 0) {
                    pass(sent.subList(0, index));
                }
                yield retry(sent.subList(index, index + 1), failure, sent.size() - index - 1);
            }
            case SendOutcome.Failed failure -> retry(sent, failure, 0);
        });
    }

    /** @param following the number of later changes that were sent with the failed ones, and are retried with them */
    private CompletionStage<Optional<Backoff>> retry(List<Change> failed, SendOutcome.Failed failure, int following) {
        RetryDecision.Attempt attempt = new RetryDecision.Attempt(failed.size(), failures);
        return switch (RetryDecision.of(failure, attempt, sink.sink(), sink.jitter())) {
            case RetryDecision.Abort abort -> {
                // If the dead-letter target fails, newer changes must not join a batch that has no retries left.
                eventsMax = failed.size() + following;
                yield abort(failed, failure);
            }
            case RetryDecision.Retry(Again again) -> {
                eventsMax = again.changesMax() + following;
                failures = again.failures();
                yield CompletableFuture.completedFuture(
                        Optional.of(new Backoff(failure.reason(), again.afterMillis())));
            }
        };
    }

    private CompletionStage<Optional<Backoff>> abort(List<Change> changes, SendOutcome.Failed failure) {
        return sink.abort(leadership, changes, failure)
                .thenCompose(outcome -> outcome instanceof SendOutcome.Rejected && changes.size() > 1
                        ? abortInHalves(changes, failure)
                        : CompletableFuture.completedFuture(aborted(changes, failure, outcome)));
    }

    /** The batch may be too large for the dead-letter target. */
    private CompletionStage<Optional<Backoff>> abortInHalves(List<Change> changes, SendOutcome.Failed failure) {
        int half = changes.size() / 2;
        return abort(changes.subList(0, half), failure)
                .thenCompose(backoff -> backoff.isPresent()
                        ? CompletableFuture.completedFuture(backoff)
                        : abort(changes.subList(half, changes.size()), failure));
    }

    private Optional<Backoff> aborted(List<Change> changes, SendOutcome.Failed failure, SendOutcome outcome) {
        return switch (outcome) {
            case SendOutcome.Accepted accepted -> pass(changes);
            case SendOutcome.Waiting(String reason) -> deadLetterFailed(failure, reason);
            case SendOutcome.FailedAt at ->
                deadLetterFailed(failure, at.failure().reason());
            case SendOutcome.Failed failed -> deadLetterFailed(failure, failed.reason());
        };
    }

    private Optional<Backoff> deadLetterFailed(SendOutcome.Failed original, String reason) {
        failures++;
        return backOff(
                "cannot send undeliverable records to the dead-letter target (" + original.reason() + "): " + reason,
                failures);
    }

    private Optional<Backoff> backOff(String reason, int attempts) {
        return Optional.of(new Backoff(reason, RetryDecision.BACKOFF.withEqualJitter(attempts, sink.jitter())));
    }

    private Optional<Backoff> pass(List<Change> changes) {
        done = changes.getLast().position();
        eventsMax = sink.sink().batchSize();
        failures = 0;
        waits = 0;
        return Optional.empty();
    }
}
