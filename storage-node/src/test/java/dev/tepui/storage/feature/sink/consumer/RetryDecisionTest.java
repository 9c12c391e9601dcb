package dev.tepui.storage.feature.sink.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.delivery.NotDeliveredException.Again;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

class RetryDecisionTest {
    private static final SendOutcome.Failed REJECTED = new SendOutcome.Rejected(400, "HTTP 400");
    private static final SendOutcome.Failed DOWN = new SendOutcome.Unavailable(503, "HTTP 503", 0);

    @Test
    void shouldBisectToFindTheRejectedEvent() {
        assertThat(decide(REJECTED, new RetryDecision.Attempt(100, 4), sink(null, -1)))
                .isEqualTo(new RetryDecision.Retry(new Again(0, 50, 0)));
        assertThat(decide(REJECTED, new RetryDecision.Attempt(2, 0), sink("http://letters", 0)))
                .isEqualTo(new RetryDecision.Retry(new Again(0, 1, 0)));
    }

    @Test
    void shouldDeadLetterOnlyTheRejectedEvent() {
        assertThat(decide(REJECTED, new RetryDecision.Attempt(1, 0), sink("http://letters", -1)))
                .isEqualTo(new RetryDecision.Abort());
    }

    @Test
    void shouldStallWithoutADeadLetterTarget() {
        assertThat(decide(REJECTED, new RetryDecision.Attempt(1, 2), sink(null, -1)))
                .isEqualTo(new RetryDecision.Retry(new Again(RetryDecision.BACKOFF.withEqualJitter(3, 0.5), 1, 3)));
    }

    @Test
    void shouldRetryTheSameBatchWithoutAResponse() {
        assertThat(decide(DOWN, new RetryDecision.Attempt(80, 0), sink("http://letters", -1)))
                .isEqualTo(new RetryDecision.Retry(new Again(RetryDecision.BACKOFF.withEqualJitter(1, 0.5), 80, 1)));
    }

    @Test
    void shouldAbortAfterTheConfiguredRetries() {
        StreamSink sink = sink("http://letters", 2);

        assertThat(decide(DOWN, new RetryDecision.Attempt(1, 0), sink)).isInstanceOf(RetryDecision.Retry.class);
        assertThat(decide(DOWN, new RetryDecision.Attempt(1, 1), sink)).isInstanceOf(RetryDecision.Retry.class);
        assertThat(decide(DOWN, new RetryDecision.Attempt(1, 2), sink)).isEqualTo(new RetryDecision.Abort());
        assertThat(decide(DOWN, new RetryDecision.Attempt(1, 0), sink("http://letters", 0)))
                .isEqualTo(new RetryDecision.Abort());
    }

    @Test
    void shouldWaitAsLongAsTheReceiverRequests() {
        SendOutcome.Failed busy = new SendOutcome.Unavailable(429, "HTTP 429", 60_000);

        assertThat(decide(busy, new RetryDecision.Attempt(1, 0), sink(null, -1)))
                .isEqualTo(new RetryDecision.Retry(new Again(60_000, 1, 1)));
    }

    @Test
    void shouldWaitLongerEachTimeUpToABound() {
        assertThat(RetryDecision.BACKOFF.withEqualJitter(1, 0)).isEqualTo(100);
        assertThat(RetryDecision.BACKOFF.withEqualJitter(1, 1)).isEqualTo(200);
        assertThat(RetryDecision.BACKOFF.withEqualJitter(4, 0)).isEqualTo(800);
        assertThat(RetryDecision.BACKOFF.withEqualJitter(9, 1)).isEqualTo(30_000);
        assertThat(RetryDecision.BACKOFF.withEqualJitter(Integer.MAX_VALUE, 0)).isEqualTo(15_000);
    }

    private static RetryDecision decide(SendOutcome.Failed outcome, RetryDecision.Attempt attempt, StreamSink sink) {
        return RetryDecision.of(outcome, attempt, sink, 0.5);
    }

    private static StreamSink sink(String deadLetterUrl, int retryAttempts) {
        return new StreamSink(
                "shop",
                new StreamSink.Endpoint("http://shop", 10, deadLetterUrl),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.NEW_AND_OLD_IMAGES, false),
                new StreamSink.RetryPolicy(retryAttempts, -1));
    }
}
