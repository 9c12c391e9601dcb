package dev.tepui.e2e.bench.system;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Defines when a benchmark target counts as idle, with no background work left.
 *
 * @param share the maximum CPU usage, as a fraction of one core
 * @param window the period over which the usage is measured
 * @param within the maximum time to wait
 */
public record IdleThreshold(double share, Duration window, Duration within) {
    /** The flushes and compactions after a load have ended on a pool of three members. */
    public static final IdleThreshold POOL_SETTLED =
            new IdleThreshold(0.4, Duration.ofSeconds(1), Duration.ofMinutes(5));

    /** Blocks until the target is idle; throws on timeout. */
    public void await(Target target) throws IOException {
        long deadline = System.nanoTime() + within.toNanos();
        Duration before = target.usage().cpu();
        while (true) {
            LockSupport.parkNanos(window.toNanos());
            Duration now = target.usage().cpu();
            if (now.minus(before).toNanos() < share * window.toNanos()) {
                return;
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(target.name() + " did not become idle within " + within);
            }
            before = now;
        }
    }
}
