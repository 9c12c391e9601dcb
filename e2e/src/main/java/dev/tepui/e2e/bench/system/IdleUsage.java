package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The resource usage of a benchmark target that receives no requests.
 *
 * @param cpuPercent the CPU usage of all processes together, in percent of one core
 * @param threads the thread count of all processes together
 * @param residentKib the resident memory per process
 */
public record IdleUsage(double cpuPercent, int threads, long residentKib) {
    /** A target that uses a larger fraction of a core is still processing the loaded data. */
    private static final double RESTING = 0.3;

    private static final Duration RESTS_WITHIN = Duration.ofMinutes(2);

    /** Waits until the target is idle, then measures it for the given window. */
    public static IdleUsage of(Target target, Duration window) throws IOException {
        new IdleThreshold(RESTING, window, RESTS_WITHIN).await(target);
        Duration before = target.usage().cpu();
        long start = System.nanoTime();
        LockSupport.parkNanos(window.toNanos());
        ProcessUsage usage = target.usage();
        double share = (double) usage.cpu().minus(before).toNanos() / (System.nanoTime() - start);
        return new IdleUsage(
                share * 100,
                usage.threads(),
                usage.residentKib() / target.processes().size());
    }
}
