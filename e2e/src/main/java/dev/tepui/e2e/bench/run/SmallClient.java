package dev.tepui.e2e.bench.run;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.system.ManagedPool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * An application that sends 200 reads and 100 writes per second to its own table, on schedule, whether or not the pool
 * keeps up. It does not retry.
 */
public final class SmallClient {
    public static final Dataset DATA = Dataset.customers(1_000).named("small");

    private static final double READS_PER_SECOND = 200;
    private static final double WRITES_PER_SECOND = 100;
    private static final int CONNECTIONS = 60;

    /** An application keeps its connections open, but each measurement opens new ones. */
    private static final Duration CONNECTING = Duration.ofMillis(400);

    /**
     * The result of a measurement.
     *
     * @param cpuShare the share of the machine's CPUs that the members used
     */
    public record Result(Histogram reads, Histogram writes, long errors, double cpuShare) {}

    private final ManagedPool pool;
    private final UnaryOperator<Workload> signing;

    public SmallClient(ManagedPool pool) {
        this(pool, UnaryOperator.identity());
    }

    /** {@code signing} adapts requests to the form that the pool requires. */
    public SmallClient(ManagedPool pool, UnaryOperator<Workload> signing) {
        this.pool = pool;
        this.signing = signing;
    }

    /** Sends requests to all members for a time. */
    public Result measure(Duration duration) throws IOException {
        return measure(pool.members().addresses(), duration, () -> false);
    }

    /** Sends requests until {@code finished} holds, for at most a time. */
    public Result measure(List<InetSocketAddress> members, Duration atMost, BooleanSupplier finished)
            throws IOException {
        Duration cpuBefore = pool.target().usage().cpu();
        long startNanos = System.nanoTime();
        CompletableFuture<LoadGenerator.Result> reading = Concurrently.start(
                () -> send(members, Workload.getEventual(DATA), paced(atMost, READS_PER_SECOND), finished));
        LoadGenerator.Result writes = send(members, Workload.put(DATA), paced(atMost, WRITES_PER_SECOND), finished);
        LoadGenerator.Result reads = reading.join();
        double cpus =
                (double) pool.target().usage().cpu().minus(cpuBefore).toNanos() / (System.nanoTime() - startNanos);
        return new Result(
                reads.latencies(),
                writes.latencies(),
                reads.refused() + writes.refused(),
                cpus / Runtime.getRuntime().availableProcessors());
    }

    private static Load paced(Duration duration, double perSecond) {
        return Load.paced(CONNECTIONS, duration, perSecond);
    }

    private LoadGenerator.Result send(
            List<InetSocketAddress> members, Workload workload, Load load, BooleanSupplier finished)
            throws IOException {
        boolean isLong = load.interval().multipliedBy(load.atMost()).compareTo(CONNECTING.multipliedBy(10)) > 0;
        return new LoadGenerator(() -> members, signing.apply(workload.countingErrors()), 0)
                .recordingAfter(isLong ? CONNECTING : Duration.ZERO)
                .runUntil(load, finished);
    }
}
