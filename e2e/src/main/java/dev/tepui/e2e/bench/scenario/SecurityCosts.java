package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.SecurityLevel;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Benchmarks reads and writes at each {@link SecurityLevel}, compared with an unsecured pool. All clients sign their
 * requests.
 */
public final class SecurityCosts {
    private final Targets targets;
    private final Size size;
    private final StringBuilder table = new StringBuilder("""
            | protection | workload | requests/s | ÷ unprotected | CPU µs/request | ÷ unprotected | p99 ms |
            |---|---|---:|---:|---:|---:|---:|
            """);
    private final Map<String, Measurement> open = new HashMap<>();

    public SecurityCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        Dataset orders = Dataset.orders(size.items().getFirst()).named("protected");
        for (SecurityLevel protection : SecurityLevel.values()) {
            try (Target target = targets.tepui(protection)) {
                DatasetLoader loading = new DatasetLoader(target);
                loading.create(orders);
                loading.fill(orders, 0);
                for (Workload workload : List.of(Workload.getEventual(orders), Workload.put(orders))) {
                    measure(target, workload);
                }
            }
        }
        return table.toString();
    }

    private void measure(Target target, Workload workload) throws IOException {
        int connections = size.connections().getLast();
        LoadGenerator generator = size.warmUp().warm(target, workload, connections);
        Measurement now = Measurement.of(target, workload, generator, Load.closed(connections, size.measured()));
        Measurement base = open.computeIfAbsent(workload.name(), name -> now);
        table.append(String.format(
                Locale.ROOT,
                "| %s | %s | %,.0f | %.2f | %.0f | %.2f | %.2f |%n",
                target.name(),
                workload.name(),
                now.perSecond(),
                now.perSecond() / base.perSecond(),
                now.cpuMicrosPerRequest(),
                now.cpuMicrosPerRequest() / base.cpuMicrosPerRequest(),
                now.p99Millis()));
    }
}
