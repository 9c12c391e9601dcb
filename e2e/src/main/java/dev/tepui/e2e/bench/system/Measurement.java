package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The result of running one workload on one benchmark target.
 *
 * @param connections the number of client connections
 * @param result the client-side result
 * @param cpu the CPU time that the target's processes used during the run
 */
public record Measurement(String target, String workload, int connections, LoadGenerator.Result result, Duration cpu) {
    /** How often systems take a long turn in a comparison. */
    public static final int ROUNDS = 3;

    /** Sends a load and measures both sides. */
    public static Measurement of(Target target, Requests workload, LoadGenerator generator, Load load)
            throws IOException {
        Duration before = target.usage().cpu();
        LoadGenerator.Result result = generator.run(load);
        Duration cpu = target.usage().cpu().minus(before);
        return new Measurement(target.name(), workload.name(), load.connections(), result, cpu);
    }

    /** Combines this measurement with a later one of the same load. */
    public Measurement plus(Measurement later) {
        Histogram latencies = result.latencies().copy();
        latencies.add(later.result.latencies());
        LoadGenerator.Result sum = new LoadGenerator.Result(
                result.requests() + later.result.requests(),
                result.refused() + later.result.refused(),
                result.took().plus(later.result.took()),
                latencies);
        return new Measurement(target, workload, connections, sum, cpu.plus(later.cpu));
    }

    public double perSecond() {
        return result.perSecond();
    }

    public double cpuMicrosPerRequest() {
        return result.requests() == 0 ? 0 : cpu.toNanos() / 1e3 / result.requests();
    }

    public double p50Millis() {
        return result.latencies().getValueAtPercentile(50) / 1e3;
    }

    public double p99Millis() {
        return result.latencies().getValueAtPercentile(99) / 1e3;
    }

    public double p999Millis() {
        return result.latencies().getValueAtPercentile(99.9) / 1e3;
    }

    public double longestMillis() {
        return result.latencies().getMaxValue() / 1e3;
    }

    /** Returns the middle value, or the lower of the two middle values. */
    public static double median(List<Double> values) {
        return values.stream().sorted().toList().get((values.size() - 1) / 2);
    }

    /** Takes one measurement of a target. */
    public interface Slice {
        Measurement measure(Target target) throws IOException;
    }

    /** Measures the targets in alternating slices, and returns the total of each. */
    public static List<Measurement> alternating(List<Target> targets, Slice slice) throws IOException {
        Map<Target, Measurement> totals = new IdentityHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Target target : targets) {
                totals.merge(target, slice.measure(target), Measurement::plus);
            }
        }
        return targets.stream().map(totals::get).toList();
    }
}
