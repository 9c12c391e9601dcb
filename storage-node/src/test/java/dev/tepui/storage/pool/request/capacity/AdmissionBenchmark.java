package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.task.Scheduler;
import java.util.Collections;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the cost of admitting and charging a request, in nanoseconds. {@code -t 4} runs it on four threads. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class AdmissionBenchmark {
    private static final long MUCH = 1_000_000_000;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Scheduler scheduler = new LocalScheduler() {
        @Override
        public long nowMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            timer.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        }
    };
    private final Catalogue catalogue = new Catalogue(0, Collections.emptySortedMap());
    private final CapacityCoordinatorClient keeping =
            new CapacityCoordinatorClient(() -> null, () -> 1, null, scheduler, () -> catalogue);
    private final TableCapacity unlimited = capacity(-1, Quotas.UNLIMITED);
    private final TableCapacity limited = capacity(MUCH, Quotas.UNLIMITED);
    private final TableCapacity withQuotas = capacity(MUCH, new Quotas(MUCH, MUCH, MUCH, MUCH));

    private TableCapacity capacity(long maximum, Quotas quotas) {
        return new LocalTokenBuckets(
                        "a:1",
                        keeping,
                        scheduler,
                        () -> new Catalogue.Settings(SweepSettings.STANDARD, quotas, Tenants.NONE))
                .of(LimitedTables.onDemand(maximum));
    }

    /** Stops the reporting rounds. */
    @TearDown
    public void stop() {
        timer.shutdownNow();
    }

    /** A table without limits. */
    @Benchmark
    public Object unlimited() {
        return write(unlimited);
    }

    /** A table with one limit. */
    @Benchmark
    public Object limited() {
        return write(limited);
    }

    /** A table with a limit and both quotas. */
    @Benchmark
    public Object withQuotas() {
        return write(withQuotas);
    }

    private static Object write(TableCapacity capacity) {
        Object throttled = capacity.throttled(null, Units.WRITE);
        capacity.take(null, Units.WRITE, 1);
        return throttled;
    }
}
