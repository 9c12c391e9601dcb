package dev.tepui.e2e.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/** Runs a blocking part of a benchmark on its own thread. */
final class Concurrently {
    private Concurrently() {}

    /** Starts a task. The result fails if the task throws. */
    static <T> CompletableFuture<T> start(Contender.Turn<T> task) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.run();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }
}
