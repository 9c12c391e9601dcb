package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Stages;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The production {@link ArchiveThreads}: one thread of the runner per lane, and two for changes. */
public final class PooledArchiveThreads implements ArchiveThreads {
    private static final int CHANGES_THREADS = 2;

    private final BackgroundRunner runner;
    private final Map<Lane, Executor> lanes = new EnumMap<>(Lane.class);

    public PooledArchiveThreads(BackgroundRunner runner) {
        this.runner = runner;
        for (Lane lane : Lane.values()) {
            String name = "archive-" + lane.name().toLowerCase(Locale.ROOT).replace('_', '-');
            lanes.put(lane, runner.lane(name, lane == Lane.CHANGES ? CHANGES_THREADS : 1));
        }
    }

    @Override
    public void execute(Lane lane, Runnable task) {
        lanes.get(lane).execute(task);
    }

    @Override
    public void pace(long micros) {
        await(runner.budget().spend(Work.ARCHIVE, micros));
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        try {
            return Stages.await(stage);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new OperationalException("the member is shutting down", stopping);
        }
    }
}
