package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Benchmarks how the cost of operations changes with table size: it runs the same workloads on one member at increasing
 * item counts.
 */
public final class TableSizeScaling {
    private static final int CONNECTIONS = 16;

    /** Compactions and snapshots caused by loading must not count toward the operations that follow. */
    private static final IdleThreshold AFTER_LOADING =
            new IdleThreshold(0.1, Duration.ofSeconds(2), Duration.ofMinutes(5));

    private final Size size;
    private final MarkdownTable table = new MarkdownTable(
            "items", "workload", "requests/s", "÷ smallest table", "CPU µs/request", "÷ smallest table", "p99 ms");
    private final Map<String, Measurement> fewest = new HashMap<>();

    public TableSizeScaling(Size size) {
        this.size = size;
    }

    /** The results as Markdown. */
    public String run(Target target) throws IOException {
        try (target) {
            DatasetLoader loading = new DatasetLoader(target);
            long loaded = 0;
            for (long items : size.items()) {
                Dataset orders = Dataset.orders(items).named("growing");
                if (loaded == 0) {
                    loading.create(orders);
                }
                loading.fill(orders, loaded);
                loaded = items;
                AFTER_LOADING.await(target);
                for (Workload workload : workloads(orders)) {
                    measure(target, workload, items);
                }
            }
        }
        return table.toString();
    }

    private static List<Workload> workloads(Dataset orders) {
        return List.of(
                Workload.getEventual(orders),
                Workload.getStrong(orders),
                Workload.batchGet(orders),
                Workload.query(orders),
                Workload.put(orders),
                Workload.update(orders));
    }

    private void measure(Target target, Workload workload, long items) throws IOException {
        LoadGenerator generator = size.warmUp().warm(target, workload, CONNECTIONS);
        Measurement now = Measurement.of(target, workload, generator, Load.closed(CONNECTIONS, size.measured()));
        Measurement base = fewest.computeIfAbsent(workload.name(), name -> now);
        table.add(
                "%,d | %s | %,.0f | %.2f | %.0f | %.2f | %.2f",
                items,
                workload.name(),
                now.perSecond(),
                now.perSecond() / base.perSecond(),
                now.cpuMicrosPerRequest(),
                now.cpuMicrosPerRequest() / base.cpuMicrosPerRequest(),
                now.p99Millis());
    }
}
