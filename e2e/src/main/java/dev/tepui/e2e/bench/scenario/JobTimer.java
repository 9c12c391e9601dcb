package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.time.Duration;

/**
 * Times the jobs of a pool and of PostgreSQL in turns, and adds a row to the results for each.
 *
 * @param settling waits until the pool has no background work left
 */
record JobTimer(Target pool, BackupCosts.Step settling, PostgresCluster postgres, MarkdownTable results) {

    /** The duration of a job, and the CPU time of all members. */
    record Cost(double seconds, double cpuSeconds) {}

    JobTimer(Target pool, PostgresCluster postgres, MarkdownTable results) {
        this(pool, () -> IdleThreshold.POOL_SETTLED.await(pool), postgres, results);
    }

    static MarkdownTable newResults() {
        return new MarkdownTable("Job", "Tepui s", "Tepui CPU s", "PostgreSQL s", "Tepui ÷ PostgreSQL");
    }

    void compare(String name, BackupCosts.Step ours, BackupCosts.Step theirs) throws IOException {
        Cost cost = measure(ours);
        double seconds = measure(theirs).seconds();
        add(name, cost, seconds, cost.seconds() / seconds);
    }

    void add(String name, Cost ours, double theirSeconds, double ratio) {
        results.add("%s | %.2f | %.2f | %.2f | %.2f", name, ours.seconds(), ours.cpuSeconds(), theirSeconds, ratio);
    }

    /** For a job that PostgreSQL does not have. */
    void add(String name, Cost ours) {
        results.add("%s | %.2f | %.2f | | ", name, ours.seconds(), ours.cpuSeconds());
    }

    Cost measure(BackupCosts.Step step) throws IOException {
        postgres.settle();
        settling.run();
        Duration cpuBefore = pool.usage().cpu();
        long began = System.nanoTime();
        step.run();
        return new Cost(
                (System.nanoTime() - began) / 1e9,
                pool.usage().cpu().minus(cpuBefore).toNanos() / 1e9);
    }
}
