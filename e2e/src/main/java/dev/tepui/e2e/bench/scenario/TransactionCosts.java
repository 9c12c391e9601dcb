package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Partitions;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Benchmarks a transaction of three puts against a PutItem: from one client, from many clients without contention, and
 * from many clients that contend for one item.
 */
public final class TransactionCosts {
    private static final String TABLE = "transactions";
    private static final int CLIENTS = 16;

    /** The latency target for a transaction on three groups, as a multiple of PutItem's latency. */
    private static final String TARGET = "≤ 4";

    private final Targets targets;
    private final Size size;
    private final List<String> lines = new ArrayList<>();
    private final List<String> ratios = new ArrayList<>();

    public TransactionCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        pool(targets.tepui(1));
        pool(targets.tepui(3));
        return markdown();
    }

    private void pool(Target pool) throws IOException {
        try (pool) {
            TransactionWorkloads unplaced = created(pool);
            Workload put = unplaced.put();
            measure(pool, Partitions.ofPool(pool, put::request));
        }
    }

    private TransactionWorkloads created(Target target) throws IOException {
        TransactionWorkloads workloads = workloads(Partitions.unrelated());
        SingleRequest.send(target.address(), workloads.createTable().request(0));
        SingleRequest.awaitResponse(
                target.address(),
                workloads.describeTable(),
                response -> response.contains("\"TableStatus\":\"ACTIVE\""));
        return workloads;
    }

    private TransactionWorkloads workloads(Partitions partitions) {
        long each = size.items().getFirst() / partitions.keys().size();
        return new TransactionWorkloads(TABLE, partitions, each);
    }

    private void measure(Target target, Partitions partitions) throws IOException {
        TransactionWorkloads workloads = workloads(partitions);
        Pair put = pair(target, workloads.put());
        Pair oneGroup = pair(target, workloads.oneGroup());
        Pair threeGroups = pair(target, workloads.threeGroups());
        Pair popular = pair(target, workloads.popular());
        latencies(oneGroup, put, "");
        latencies(threeGroups, put, TARGET);
        rate(oneGroup.many(), put.many());
        rate(threeGroups.many(), put.many());
        rate(popular.many(), popular.alone());
        rate(popular.many(), threeGroups.many());
    }

    /** A workload from one client and from many. */
    private record Pair(Measurement alone, Measurement many) {}

    private Pair pair(Target target, Workload workload) throws IOException {
        LoadGenerator generator = size.warmUp().warm(target, workload, CLIENTS);
        return new Pair(
                add(Measurement.of(target, workload, generator, Load.closed(1, size.measured()))),
                add(Measurement.of(target, workload, generator, Load.closed(CLIENTS, size.measured()))));
    }

    private Measurement add(Measurement m) {
        String line = line(
                "| %s | %s | %d | %,.0f | %.2f | %.2f | %.1f %% | %.0f |",
                m.target(),
                m.workload(),
                m.connections(),
                m.perSecond(),
                m.p50Millis(),
                m.p99Millis(),
                100.0 * m.result().refused() / Math.max(1, m.result().requests()),
                m.cpuMicrosPerRequest());
        System.err.println(line);
        lines.add(line);
        return m;
    }

    private void latencies(Pair ours, Pair put, String target) {
        ratio(
                "p50",
                ours.alone(),
                put.alone(),
                ours.alone().p50Millis() / put.alone().p50Millis(),
                target);
        ratio(
                "p99",
                ours.alone(),
                put.alone(),
                ours.alone().p99Millis() / put.alone().p99Millis(),
                target);
    }

    private void rate(Measurement ours, Measurement base) {
        ratio("commits/s", ours, base, ours.perSecond() / base.perSecond(), "");
    }

    private void ratio(String of, Measurement ours, Measurement base, double ratio, String target) {
        ratios.add(line(
                "| %s | %s of %s, %s ÷ %s, %s | %.2f | %s |",
                ours.target(), of, ours.workload(), clients(ours), base.workload(), clients(base), ratio, target));
    }

    private static String clients(Measurement m) {
        return m.connections() == 1 ? "one client" : m.connections() + " clients";
    }

    private String markdown() {
        return "| system | request | clients | commits/s | p50 ms | p99 ms | cancelled | CPU µs/request |\n"
                + "|---|---|---:|---:|---:|---:|---:|---:|\n" + String.join("\n", lines)
                + "\n\n| system | ratio | measured | target |\n|---|---|---:|---|\n" + String.join("\n", ratios) + "\n";
    }

    private static String line(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
