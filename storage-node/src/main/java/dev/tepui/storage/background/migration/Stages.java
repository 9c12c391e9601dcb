package dev.tepui.storage.background.migration;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Waits for the pool's asynchronous operations on a migration's virtual threads. */
final class Stages {
    private Stages() {}

    /** Returns the result of a stage, or throws its failure unwrapped. */
    static <T> T await(CompletionStage<T> stage) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failure.getCause());
        }
    }
}
