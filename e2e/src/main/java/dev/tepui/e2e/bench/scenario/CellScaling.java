package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.process.ControlGroups;
import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Benchmarks three cells against one, and how evenly three cells share a skewed load. Every member has the same small
 * CPU quota, so that the members and not the machine are the limit. Clients connect to all members, as behind a
 * Service.
 */
public final class CellScaling {
    private static final int CELLS = 3;
    private static final int ZONES = 3;

    /** Nine members leave a quarter of two cores for the clients. */
    private static final double CORES = 0.16;

    /** The skew of the Yahoo! Cloud Serving Benchmark. */
    private static final double ZIPF_EXPONENT = 0.99;

    private static final double SKEWED_SHARE = 0.5;

    private final Size size;
    private final Dataset data;
    private final Dataset other;
    private final ControlGroups limits;
    private final MarkdownTable throughput = new MarkdownTable(
            "Request", "One cell, per s", "Three cells", "Rate ratio", "CPU µs, one cell", "Three", "CPU ratio");
    private final MarkdownTable skew =
            new MarkdownTable("load on three cells", "requests/s", "CPU of the busiest cell ÷ mean (≤ 1.3)");

    private CellScaling(Size size, ControlGroups limits) {
        this.size = size;
        this.limits = limits;
        data = Dataset.customers(size.items().getFirst());
        other = data.named("other");
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        try (ControlGroups limits = ControlGroups.create();
                ManagedPool one = targets.cells(1);
                ManagedPool three = targets.cells(CELLS)) {
            return new CellScaling(size, limits).compare(one.target(), three.target());
        }
    }

    private String compare(Target one, Target three) throws IOException {
        List<Workload> workloads = List.of(Workload.getEventual(data), Workload.getStrong(data), Workload.put(data));
        prepare(one, workloads);
        prepare(three, workloads);
        double writes = 0;
        for (Workload workload : workloads) {
            List<Measurement> both = Measurement.alternating(List.of(one, three), pool -> saturate(pool, workload));
            Measurement small = both.getFirst();
            Measurement large = both.getLast();
            throughput.add(
                    "%s | %,.0f | %,.0f | %.2f | %.0f | %.0f | %.2f",
                    workload.name(),
                    small.perSecond(),
                    large.perSecond(),
                    large.perSecond() / small.perSecond(),
                    cpuMicrosPerSuccess(small),
                    cpuMicrosPerSuccess(large),
                    cpuMicrosPerSuccess(large) / cpuMicrosPerSuccess(small));
            writes = large.perSecond();
        }
        measureSkew(three, zipf(), SKEWED_SHARE * writes);
        Workload mostlyOne = new Workload(
                "PutItem, 90 % to one table",
                Workload.PUT,
                0,
                n -> Workload.put(n % 10 == 0 ? other : data).body().apply(n));
        measureSkew(three, mostlyOne, SKEWED_SHARE * writes);
        return throughput.toString() + skew;
    }

    /** Saturated members reject some requests. */
    private static double cpuMicrosPerSuccess(Measurement measured) {
        LoadGenerator.Result result = measured.result();
        return measured.cpu().toNanos() / 1e3 / (result.requests() - result.refused());
    }

    private void prepare(Target pool, List<Workload> workloads) throws IOException {
        DatasetLoader loader = new DatasetLoader(pool);
        loader.create(data);
        loader.create(other);
        loader.fill(data, 0);
        for (Workload workload : workloads) {
            size.warmUp().warm(pool, pool.addresses(), workload.countingErrors(), connections(pool));
        }
        pool.processes().forEach(member -> limits.limitCpu(member, CORES));
    }

    private int connections(Target pool) {
        return size.connections().getLast() * pool.addresses().size();
    }

    private Measurement saturate(Target pool, Workload workload) throws IOException {
        return measure(pool, workload, Load.closed(connections(pool), size.measured()));
    }

    private static Measurement measure(Target pool, Workload workload, Load load) throws IOException {
        Workload counted = workload.countingErrors();
        return Measurement.of(pool, counted, new LoadGenerator(pool::addresses, counted, counted.first()), load);
    }

    /** Writes the item of rank r with a probability that is proportional to r to the power of minus the exponent. */
    private Workload zipf() {
        double[] sums = IntStream.rangeClosed(1, (int) data.items())
                .mapToDouble(rank -> Math.pow(rank, -ZIPF_EXPONENT))
                .toArray();
        Arrays.parallelPrefix(sums, Double::sum);
        SplittableRandom random = new SplittableRandom(1);
        return new Workload("PutItem, Zipf-distributed keys", Workload.PUT, 0, n -> {
            int found = Arrays.binarySearch(sums, random.nextDouble(sums[sums.length - 1]));
            return Workload.put(data).body().apply(found < 0 ? -found - 1 : found);
        });
    }

    private void measureSkew(Target pool, Workload workload, double perSecond) throws IOException {
        double[] before = cpuByCell(pool);
        Measurement measured = measure(pool, workload, Load.paced(connections(pool), size.steady(), perSecond));
        double[] after = cpuByCell(pool);
        var used = IntStream.range(0, CELLS)
                .mapToDouble(cell -> after[cell] - before[cell])
                .summaryStatistics();
        skew.add("%s | %,.0f | %.2f", workload.name(), measured.perSecond(), used.getMax() / used.getAverage());
    }

    private static double[] cpuByCell(Target pool) {
        return IntStream.range(0, CELLS)
                .mapToDouble(cell -> pool.processes().subList(ZONES * cell, ZONES * (cell + 1)).stream()
                        .map(member -> ProcessUsage.of(member).cpu())
                        .mapToLong(Duration::toMillis)
                        .sum())
                .toArray();
    }
}
