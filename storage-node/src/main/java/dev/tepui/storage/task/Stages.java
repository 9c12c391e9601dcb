package dev.tepui.storage.task;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Waits for asynchronous operations on threads that may block. */
public final class Stages {
    private Stages() {}

    /** Returns the result of a stage, or throws its failure unwrapped. */
    public static <T> T await(CompletionStage<T> stage) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failure.getCause());
        }
    }
}
