package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the vectors of all vector indexes into memory ahead of searches, including after a restart, and unloads all
 * others. Every member does this for its own replicas. Only a starting member waits for the load, and only briefly.
 * HNSW indexes are built on a separate thread, and nothing waits for them. They are saved periodically and at shutdown.
 */
public final class VectorLoader implements Worker {
    private static final Logger LOG = LoggerFactory.getLogger(VectorLoader.class);

    /** A slow poll is enough: a new index has no vectors to load, and those of a deleted index do no harm. */
    private static final long PERIOD_MILLIS = 1_000;

    /**
     * A member becomes ready this long after its start even without its vectors (see {@link LocalVectors#areLoaded}),
     * because no table is readable until then if all members start at once.
     */
    private static final long READY_WITHIN_MILLIS = 20_000;

    private static final long SAVE_PERIOD_MILLIS = 5_000;
    private static final long SAVE_RETRY_MILLIS = 60_000;
    private static final long FINAL_SAVE_MILLIS = 1_000;

    private final LocalVectors vectors;
    private final BackgroundRunner runner;
    private final PeriodicTask loading;
    private final PeriodicTask building;
    private final PeriodicTask saving;

    public VectorLoader(LocalVectors vectors, BackgroundRunner runner) {
        this.vectors = vectors;
        this.runner = runner;
        Executor threads = runner.lane("vectors", 2);
        Pacer pacer = runner.budget().pacer(Work.HNSW);
        loading = new PeriodicTask(
                        "vector-loading",
                        PERIOD_MILLIS,
                        runner,
                        () -> CompletableFuture.runAsync(vectors::syncIndexes, threads))
                .withLongRuns();
        building = new PeriodicTask(
                        "hnsw-index-building",
                        PERIOD_MILLIS,
                        runner,
                        () -> CompletableFuture.runAsync(() -> vectors.buildGraphs(pacer), threads))
                .withLongRuns();
        saving = new PeriodicTask(
                        "hnsw-index-saving",
                        SAVE_PERIOD_MILLIS,
                        runner,
                        () -> CompletableFuture.runAsync(vectors::saveGraphs, threads))
                .withLongRuns()
                .withRetryDelay(SAVE_RETRY_MILLIS);
    }

    @Override
    public void start() {
        loading.start();
        building.start();
        saving.start();
        runner.schedule(vectors::endWaiting, READY_WITHIN_MILLIS);
    }

    @Override
    public void close() {
        loading.close();
        building.close();
        saving.close();
        // On a new thread, because a build and a load may still occupy the others.
        CompletableFuture<Void> saved =
                CompletableFuture.runAsync(vectors::saveGraphs, task -> runner.start("vectors", task));
        runner.schedule(() -> saved.completeExceptionally(new TimeoutException()), FINAL_SAVE_MILLIS);
        saved.exceptionally(failure -> {
                    LOG.warn("cannot save all HNSW indexes; the next start rebuilds the missing ones", failure);
                    return null;
                })
                .join();
    }
}
