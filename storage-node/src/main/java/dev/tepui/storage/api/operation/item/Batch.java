package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Runs the group calls of one batch request with bounded concurrency. An unavailable group, an unknown outcome, or
 * throttling for capacity or memory is recorded as that call's outcome. Any other failure aborts the batch. Not
 * thread-safe: its steps run sequentially.
 */
final class Batch<T> {
    /** The maximum number of calls in flight, so that one request cannot crowd out others. */
    private static final int PARALLEL = 32;

    /** The result of a call. {@code failure} is null on success. */
    record Outcome<T>(T value, RuntimeException failure) {
        boolean failed() {
            return failure != null;
        }
    }

    private final List<Supplier<CompletionStage<T>>> calls;
    private final ToIntFunction<List<Outcome<T>>> room;
    private final List<Outcome<T>> outcomes = new ArrayList<>();

    private Batch(List<Supplier<CompletionStage<T>>> calls, ToIntFunction<List<Outcome<T>>> room) {
        this.calls = calls;
        this.room = room;
    }

    /**
     * Makes the calls in order and completes with their outcomes. Fails if every call failed.
     *
     * @param room returns how many more calls may be made after the given outcomes; 0 ends the batch without the rest
     */
    static <T> CompletionStage<List<Outcome<T>>> run(
            List<Supplier<CompletionStage<T>>> calls, ToIntFunction<List<Outcome<T>>> room) {
        return new Batch<>(calls, room).runRemaining().thenApply(Batch::requireResponse);
    }

    /** Loops while calls complete synchronously, so that the stack does not grow. */
    private CompletionStage<List<Outcome<T>>> runRemaining() {
        while (outcomes.size() < calls.size()) {
            int first = outcomes.size();
            int next = Math.min(first + Math.min(PARALLEL, room.applyAsInt(outcomes)), calls.size());
            if (next == first) {
                break;
            }
            List<CompletableFuture<Outcome<T>>> running =
                    calls.subList(first, next).stream().map(Batch::start).toList();
            CompletableFuture<Void> all = CompletableFuture.allOf(running.toArray(CompletableFuture[]::new));
            if (!all.isDone() || all.isCompletedExceptionally()) {
                return all.thenCompose(done -> {
                    take(running);
                    return runRemaining();
                });
            }
            take(running);
        }
        return CompletableFuture.completedFuture(outcomes);
    }

    private static <T> CompletableFuture<Outcome<T>> start(Supplier<CompletionStage<T>> call) {
        CompletionStage<T> started;
        try {
            started = call.get();
        } catch (ApiError rejected) {
            started = CompletableFuture.failedFuture(rejected);
        }
        return started.handle(Batch::outcome).toCompletableFuture();
    }

    /** Converts a call's result to an outcome. Rethrows a failure that aborts the batch. */
    static <T> Outcome<T> outcome(T value, Throwable failureOrNull) {
        return switch (failureOrNull == null ? null : Stages.unwrap(failureOrNull)) {
            case null -> new Outcome<>(value, null);
            case Groups.UnavailableException unavailable -> new Outcome<T>(null, unavailable);
            case Groups.OutcomeUnknownException unknown -> new Outcome<T>(null, unknown);
            case ApiError rejected when rejected.type().isThrottling() -> new Outcome<T>(null, rejected);
            case Throwable other -> throw new CompletionException(other);
        };
    }

    private void take(List<CompletableFuture<Outcome<T>>> done) {
        done.forEach(outcome -> outcomes.add(outcome.join()));
    }

    /** If every call failed, throws the failure for the client: the most severe one if they differ. */
    static <T> List<Outcome<T>> requireResponse(List<Outcome<T>> outcomes) {
        if (!outcomes.isEmpty() && outcomes.stream().allMatch(Outcome::failed)) {
            throw outcomes.stream()
                    .map(Outcome::failure)
                    .filter(Groups.OutcomeUnknownException.class::isInstance)
                    .findFirst()
                    .orElse(outcomes.get(0).failure());
        }
        return outcomes;
    }
}
