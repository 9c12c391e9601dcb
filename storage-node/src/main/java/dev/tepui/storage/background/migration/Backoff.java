package dev.tepui.storage.background.migration;

import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.task.ExponentialBackoff;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The retries of one activity: when the next attempt is due, and what the status shows meanwhile. Thread-safe. */
final class Backoff {
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(50, 5_000);

    /** A transient failure is reported only if it lasts this long. */
    private static final long REPORT_AFTER_MILLIS = 2_000;

    private final Scheduler scheduler;
    private final Consumer<RuntimeException> log;
    private int failures;
    private long failingSinceMillis;
    private long dueMillis;
    private Problem problem;

    Backoff(Scheduler scheduler, Consumer<RuntimeException> log) {
        this.scheduler = scheduler;
        this.log = log;
    }

    /** Returns the pause after a number of earlier failures. It has jitter, so that retries spread out. */
    static long pauseMillis(int failures, RandomGenerator random) {
        return BACKOFF.withEqualJitter(failures, random.nextDouble());
    }

    synchronized void failed(RuntimeException failure) {
        long now = scheduler.nowMillis();
        if (failures == 0) {
            failingSinceMillis = now;
        }
        dueMillis = now + pauseMillis(failures++, scheduler.machine().random());
        if (!Problems.isTransient(failure) || now - failingSinceMillis >= REPORT_AFTER_MILLIS) {
            problem = Problems.of(failure);
            log.accept(failure);
        }
    }

    synchronized void succeeded() {
        failures = 0;
        problem = null;
    }

    /** Returns the time until the next attempt is due; 0 if it is. */
    synchronized long waitMillis() {
        return failures == 0 ? 0 : Math.max(0, dueMillis - scheduler.nowMillis());
    }

    /** Returns the problem to report, or null. */
    synchronized Problem problem() {
        return problem;
    }
}
