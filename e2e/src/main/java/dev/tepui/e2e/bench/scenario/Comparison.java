package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.Report;
import dev.tepui.e2e.bench.report.Results;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs workloads on every target, one target at a time: closed loops, then a steady rate below saturation. */
public final class Comparison {

    /** The fraction of the highest closed-loop throughput at which latencies are measured. */
    private static final double STEADY = 0.7;

    /** The workloads that {@code SIZE=targets} measures on each pool. */
    private static final Map<String, Set<String>> OF_TARGETS = Map.of(
            Targets.ONE_MEMBER,
            Set.of(Workload.GET_EVENTUAL, Workload.PUT),
            Targets.THREE_MEMBERS,
            Set.of(Workload.UPDATE, Workload.BATCH_WRITE, Workload.TRANSACT, Workload.PUT));

    private final Targets targets;
    private final Size size;
    private final boolean targetsOnly;
    private final Dataset customers;
    private final Dataset orders;
    private final List<Workload> workloads;
    private final Results results = new Results();
    private final Report report = new Report();

    public Comparison(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
        this.targetsOnly = size.subject() == Size.Subject.TARGETS;
        this.customers = Dataset.customers(size.items().getFirst());
        this.orders = Dataset.orders(size.items().getFirst());
        // The JIT has warmed up most for the last workload, which has the most performance targets.
        this.workloads = List.of(
                Workload.getEventual(customers),
                Workload.getStrong(customers),
                Workload.batchGet(customers),
                Workload.query(orders),
                Workload.scan(customers),
                Workload.update(customers),
                Workload.batchWrite(customers),
                Workload.transact(customers),
                Workload.put(customers));
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        try (Target echo = targets.echo()) {
            measure(echo, Workload.echo(customers));
        }
        database(targets.tepui(1));
        database(targets.tepui(3));
        results.add(targets.raftFloor(size.warmUp().atMost(), size.measured()));
        return report.markdown(results);
    }

    private void database(Target target) throws IOException {
        try (target) {
            DatasetLoader loading = new DatasetLoader(target);
            for (Dataset data : targetsOnly ? List.of(customers) : List.of(customers, orders)) {
                loading.create(data);
                loading.fill(data, 0);
            }
            if (!targetsOnly || target.name().equals(Targets.THREE_MEMBERS)) {
                results.addIdle(target, IdleUsage.of(target, size.measured()));
            }
            for (Workload workload : workloads) {
                if (!targetsOnly || OF_TARGETS.get(target.name()).contains(workload.name())) {
                    measure(target, workload);
                }
            }
            results.idle(target.name())
                    .ifPresent(idle ->
                            report.addProcess(target, idle, target.usage().residentKib()));
        }
    }

    private void measure(Target target, Workload workload) throws IOException {
        int most = size.connections().getLast();
        LoadGenerator generator = size.warmUp().warm(target, workload, most);
        double saturation = 0;
        for (int connections : size.connections()) {
            Measurement closed = Measurement.of(target, workload, generator, Load.closed(connections, size.measured()));
            results.addClosed(closed);
            saturation = Math.max(saturation, closed.perSecond());
        }
        boolean rareDelays = workload.name().equals(Workload.PUT)
                && Set.of(Targets.ONE_MEMBER, Targets.THREE_MEMBERS).contains(target.name());
        if (rareDelays || !targetsOnly) {
            Duration duration = rareDelays ? size.steady() : size.measured();
            results.addPaced(
                    Measurement.of(target, workload, generator, Load.paced(most, duration, saturation * STEADY)));
        }
    }
}
