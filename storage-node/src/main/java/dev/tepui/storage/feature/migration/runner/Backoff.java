package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.task.RetryTracker;
import dev.tepui.storage.task.Scheduler;
import java.util.function.Consumer;

/** Logs the lasting failures of one activity, and provides them for the status. Thread-safe. */
final class Backoff {
    private final Scheduler scheduler;
    private final Consumer<RuntimeException> log;
    private final RetryTracker<RuntimeException> retries = new RetryTracker<>();
    private Problem problem;

    Backoff(Scheduler scheduler, Consumer<RuntimeException> log) {
        this.scheduler = scheduler;
        this.log = log;
    }

    synchronized void failed(RuntimeException failure) {
        long now = scheduler.nowMillis();
        retries.fail(failure, now, scheduler.machine().random().nextDouble());
        if (!Problems.isTransient(failure) || retries.problem(now) != null) {
            problem = Problems.of(failure);
            log.accept(failure);
        }
    }

    synchronized void succeeded() {
        retries.succeed();
        problem = null;
    }

    /** Returns the time until the next attempt is due; 0 if it is. */
    synchronized long waitMillis() {
        return retries.waitMillis(scheduler.nowMillis());
    }

    /** Returns the problem to report, or null. */
    synchronized Problem problem() {
        return problem;
    }
}
