package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.NotDeliveredException.Again;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.task.ExponentialBackoff;

/**
 * Decides how to continue after a failed delivery to a sink. Immutable and pure.
 *
 * <p>A rejected batch is bisected until the rejected event is found, and only that event is dead-lettered. If the
 * receiver is unavailable, the whole batch is retried with exponential backoff and eventually dead-lettered together. A
 * function error is treated likewise, unless the sink bisects those too.
 */
sealed interface RetryDecision {
    /** The delays between two attempts. */
    ExponentialBackoff BACKOFF = new ExponentialBackoff(100, 30_000);

    /** Send the events to the dead-letter target. */
    record Abort() implements RetryDecision {}

    /** Retry the events. */
    record Retry(Again again) implements RetryDecision {}

    /**
     * The failed attempt.
     *
     * @param events the number of events sent
     * @param failures the number of earlier failures
     */
    record Attempt(int events, int failures) {}

    /** {@code jitter}, from 0 to 1, spreads the retries of deliveries that failed together. */
    static RetryDecision of(SendOutcome.Failed outcome, Attempt attempt, StreamSink sink, double jitter) {
        boolean isRejected = outcome instanceof SendOutcome.Rejected;
        boolean bisects = isRejected
                || outcome instanceof SendOutcome.FunctionError
                        && sink.retryPolicy().bisectsOnFunctionError();
        if (bisects && attempt.events() > 1) {
            return new Retry(new Again(0, (attempt.events() + 1) / 2, 0));
        }
        int failures = attempt.failures() + 1;
        if (sink.endpoint().hasDeadLetters()
                && (isRejected || sink.retryPolicy().isExhaustedAfter(failures))) {
            return new Abort();
        }
        long requested = outcome instanceof SendOutcome.Unavailable unavailable ? unavailable.retryAfterMillis() : 0;
        return new Retry(
                new Again(Math.max(requested, BACKOFF.withEqualJitter(failures, jitter)), attempt.events(), failures));
    }
}
