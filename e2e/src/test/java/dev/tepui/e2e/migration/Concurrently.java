package dev.tepui.e2e.migration;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a step for several values at once. */
final class Concurrently {
    interface Step<T> {
        void run(T value) throws Exception;
    }

    private Concurrently() {}

    /** Waits for all steps, and throws the first failure. */
    static <T> void forEach(List<T> values, Step<T> step) throws InterruptedException, ExecutionException {
        List<Callable<T>> tasks = values.stream()
                .<Callable<T>>map(value -> () -> {
                    step.run(value);
                    return value;
                })
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<T> done : threads.invokeAll(tasks)) {
                done.get();
            }
        }
    }
}
