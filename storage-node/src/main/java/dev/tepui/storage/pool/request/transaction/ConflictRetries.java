package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.task.ExponentialBackoff;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Retries operations that conflict with a transaction in progress, for a limited time. Conflicts last milliseconds, so
 * most clients never see them. No caller holds a lock while it waits. Thread-safe and non-blocking.
 */
public final class ConflictRetries {
    /** Long enough for a few dozen sequential transactions, and below any client's timeout. */
    private static final long RETRY_PERIOD_MILLIS = 500;

    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(4, 32);

    private final Scheduler scheduler;
    private final RandomGenerator random;

    /** {@code random} provides the backoff jitter and is used under a lock. */
    public ConflictRetries(Scheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Returns the retry deadline, on the scheduler's clock, of an operation that starts now. */
    long untilMillis() {
        return scheduler.nowMillis() + RETRY_PERIOD_MILLIS;
    }

    /**
     * Completes with the first result that is not a conflict, or with the last result.
     *
     * @param attempt must have released all locks when its stage completes; a failure ends the retries
     */
    public <T> CompletionStage<T> run(Supplier<CompletionStage<T>> attempt, Predicate<T> isConflict) {
        return run(attempt, isConflict, untilMillis());
    }

    /** Retries until the given deadline. */
    <T> CompletionStage<T> run(Supplier<CompletionStage<T>> attempt, Predicate<T> isConflict, long untilMillis) {
        return attempt.get().thenCompose(first -> resume(first, attempt, isConflict, untilMillis));
    }

    /** Continues retrying after a first attempt that has already been made. */
    <T> CompletionStage<T> resume(
            T first, Supplier<CompletionStage<T>> attempt, Predicate<T> isConflict, long untilMillis) {
        return retry(first, attempt, isConflict, new State(untilMillis, 0));
    }

    private record State(long untilMillis, int conflicts) {}

    private <T> CompletionStage<T> retry(
            T result, Supplier<CompletionStage<T>> attempt, Predicate<T> isConflict, State state) {
        if (!isConflict.test(result)) {
            return CompletableFuture.completedFuture(result);
        }
        long pause = BACKOFF.withFullJitter(state.conflicts(), random);
        if (scheduler.nowMillis() + pause > state.untilMillis()) {
            return CompletableFuture.completedFuture(result);
        }
        CompletableFuture<T> later = new CompletableFuture<>();
        scheduler.schedule(() -> attempt(attempt, later), pause);
        return later.thenCompose(
                next -> retry(next, attempt, isConflict, new State(state.untilMillis(), state.conflicts() + 1)));
    }

    private static <T> void attempt(Supplier<CompletionStage<T>> attempt, CompletableFuture<T> result) {
        try {
            attempt.get().whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else {
                    result.completeExceptionally(failure);
                }
            });
        } catch (RuntimeException failure) {
            result.completeExceptionally(failure);
        }
    }
}
