package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.api.operation.CapacityAdmission;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures what Contributor Insights adds to a GetItem, in nanoseconds. A skew of 0 is the worst case. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class KeyCounterBenchmark {
    private static final int REQUESTS = 1 << 16;

    @Param({"0", "0.99"})
    public double skew;

    @Param({"false", "true"})
    public boolean enabled;

    private final Bytes[] keys = new Bytes[REQUESTS];
    private CapacityAdmission admission;
    private int next;

    /** Draws the keys of the requests from a million partitions. */
    @Setup
    public void setUp() {
        Table table = InsightsTables.table(enabled);
        KeyCounters counters =
                new KeyCounters(() -> InsightsTables.catalogue(table), () -> System.nanoTime() / 1_000_000);
        admission = new CapacityAdmission(TableCapacity.UNLIMITED, table, "arn", counters);
        IntSupplier ranks = InsightsTables.zipf(1_000_000, skew, new SplittableRandom(1));
        KeyCodec codec = KeyCodec.of(table);
        Arrays.setAll(keys, i -> InsightsTables.key(codec, "customer-%027d".formatted(ranks.getAsInt()), i));
    }

    /** Counts one read of a partition key of 36 bytes. */
    @Benchmark
    public void countRead() {
        admission.countAccess(null, keys[next++ & REQUESTS - 1], 0.5);
    }
}
