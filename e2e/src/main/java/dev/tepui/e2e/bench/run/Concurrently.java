package dev.tepui.e2e.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/** Runs a blocking part of a benchmark on its own thread. */
public final class Concurrently {
    /** Work that blocks. */
    @FunctionalInterface
    public interface Task<T> {
        T run() throws IOException;
    }

    private Concurrently() {}

    /** Starts a task. The result fails if the task throws. */
    public static <T> CompletableFuture<T> start(Task<T> task) {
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
