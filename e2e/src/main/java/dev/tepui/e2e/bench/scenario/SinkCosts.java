package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.DeliveryLatencies;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.SinkReceivers;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks stream sinks on three members at a steady write rate: the latency from a write's acknowledgement to the
 * arrival of its change, and the members' CPU time compared with a table without a sink. Each write changes an item of
 * about 1 KiB. The sinks have their default settings.
 */
public final class SinkCosts {
    private static final double WRITES_PER_SECOND = 1_000;
    private static final int P99_TARGET_MILLIS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The result for one variant. */
    private record Cost(
            SinkTables.Sink variant, LoadGenerator.Result writes, Histogram delivery, Duration cpu, Duration broker) {
        double microsPerWrite(Duration time) {
            return time.toNanos() / 1e3 / writes.requests();
        }
    }

    private final Size size;
    private final StandalonePool pool;
    private final KafkaBroker broker;
    private final DeliveryLatencies latencies;
    private final SinkReceivers receivers;
    private long nextWrite;

    private SinkCosts(
            Size size, StandalonePool pool, KafkaBroker broker, DeliveryLatencies latencies, SinkReceivers receivers) {
        this.size = size;
        this.pool = pool;
        this.broker = broker;
        this.latencies = latencies;
        this.receivers = receivers;
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        DeliveryLatencies latencies = new DeliveryLatencies();
        try (StandalonePool pool = targets.sinkPool();
                KafkaBroker broker = targets.kafka();
                SinkReceivers receivers = new SinkReceivers(latencies::recordReceipt)) {
            return new SinkCosts(size, pool, broker, latencies, receivers).measure();
        }
    }

    private String measure() throws IOException {
        List<SinkTables.Sink> variants = SinkTables.create(pool, broker, receivers);
        for (SinkTables.Sink variant : variants) {
            measure(variant, size.warmUp().atMost());
        }
        List<Cost> costs = new ArrayList<>();
        for (SinkTables.Sink variant : variants) {
            costs.add(measure(variant, size.measured()));
        }
        StringBuilder report = new StringBuilder("| sink | writes/s | write p99 ms | delivery p50 ms | delivery p99 ms"
                + " | target | CPU µs/write | CPU µs/change for the sink | broker CPU µs/change |\n"
                + "|---|---:|---:|---:|---:|---:|---:|---:|---:|\n");
        costs.forEach(cost -> report.append(line(cost, costs.getLast())));
        return report.toString();
    }

    private Cost measure(SinkTables.Sink variant, Duration duration) throws IOException {
        LoadGenerator generator = new LoadGenerator(pool::addresses, change(variant), nextWrite);
        if (variant.settings() != null) {
            generator.onSuccess(latencies::recordAcknowledgement);
        }
        Duration cpuBefore = cpu();
        Duration brokerBefore = ProcessUsage.of(broker.process()).cpu();
        LoadGenerator.Result writes = generator.run(Load.paced(Size.MOST_CONNECTIONS, duration, WRITES_PER_SECOND));
        nextWrite += writes.requests();
        await("all changes of the table " + variant.table() + " have arrived", latencies::isComplete);
        Duration cpu = cpu().minus(cpuBefore);
        Duration brokerCpu = ProcessUsage.of(broker.process()).cpu().minus(brokerBefore);
        return new Cost(variant, writes, latencies.drain(), cpu, brokerCpu);
    }

    private Duration cpu() {
        return pool.processes().stream()
                .map(member -> ProcessUsage.of(member).cpu())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private void await(String what, BooleanSupplier condition) {
        BooleanSupplier checked = () -> {
            receivers.check();
            return condition.getAsBoolean();
        };
        pool.processes().getFirst().awaitUntil(what, checked, PATIENCE);
    }

    private Workload change(SinkTables.Sink variant) {
        return Workload.forOperation(
                Workload.PUT, variant.change(Dataset.customers(size.items().getFirst())));
    }

    private static String line(Cost cost, Cost plain) {
        double cpu = cost.microsPerWrite(cost.cpu());
        boolean hasSink = cost.variant().settings() != null;
        List<String> cells = List.of(
                cost.variant().name(),
                format("%,.0f", cost.writes().perSecond()),
                millis(cost.writes().latencies(), 99),
                hasSink ? millis(cost.delivery(), 50) : "",
                hasSink ? millis(cost.delivery(), 99) : "",
                hasSink ? "p99 < " + P99_TARGET_MILLIS : "",
                format("%,.0f", cpu),
                hasSink ? format("%,.0f", cpu - plain.microsPerWrite(plain.cpu())) : "",
                cost.variant().table().equals("kafka") ? format("%,.0f", cost.microsPerWrite(cost.broker())) : "");
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String millis(Histogram micros, double percentile) {
        return format("%.1f", micros.getValueAtPercentile(percentile) / 1e3);
    }

    private static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
