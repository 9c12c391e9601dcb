package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Benchmarks the cost of writes to tables with different change consumers. Each request changes an item of about 1 KiB.
 * CPU time is counted until all changes have been delivered, at a rate that all variants sustain.
 */
public final class WriteCosts {
    /** The CPU time target for each variant, as a multiple of the first variant's. */
    private static final double TARGET = 1.6;

    /** The fraction of the plain table's saturation throughput. */
    private static final double STEADY = 0.3;

    private static final int CONNECTIONS = Size.MOST_CONNECTIONS;

    /** Deliveries batch changes for a few milliseconds, so all are complete when the pool is idle for this long. */
    private static final IdleThreshold DELIVERED =
            new IdleThreshold(0.5, Duration.ofMillis(400), Duration.ofMinutes(2));

    /**
     * A table configuration to measure.
     *
     * @param attributes attribute definitions in addition to the key's
     * @param settings additional members of the CreateTable request
     */
    private record Variant(String name, String table, String attributes, String settings) {}

    /** The table whose items have a time to live that outlasts the measurement. */
    private static final String EXPIRING = "expiring";

    /** The table whose changes are archived to the object store. */
    private static final String ARCHIVED = "archived";

    private static final String STATUS = ",{\"AttributeName\":\"status\",\"AttributeType\":\"S\"}";

    /** A time in the far future, in seconds. */
    private static final long FAR = 32_000_000_000L;

    private static final List<Variant> VARIANTS = List.of(
            new Variant("plain", "plain", "", ""),
            new Variant(
                    "stream with both images",
                    "streamed",
                    "",
                    ",\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_AND_OLD_IMAGES\"}"),
            new Variant("keys-only index, index key changes", "keys", STATUS, index("KEYS_ONLY")),
            new Variant("index of whole items, index key changes", "whole", STATUS, index("ALL")),
            new Variant("TTL attribute changes", EXPIRING, "", ""),
            new Variant("point-in-time recovery", ARCHIVED, "", ""));

    private final Size size;
    private final List<String> lines = new ArrayList<>();

    public WriteCosts(Size size) {
        this.size = size;
    }

    private static String index(String projection) {
        return ",\"GlobalSecondaryIndexes\":[{\"IndexName\":\"byStatus\",\"KeySchema\":[{\"AttributeName\":\"status\","
                + "\"KeyType\":\"HASH\"}],\"Projection\":{\"ProjectionType\":\"" + projection + "\"}}]";
    }

    /** The results as Markdown. */
    public String run(Targets targets) throws IOException {
        for (int members : List.of(1, 3)) {
            try (Target pool = targets.tepui(members)) {
                measure(pool);
            }
        }
        return markdown();
    }

    /**
     * Measures all variants on a target. The plain table is last: a JVM keeps getting faster, and that must not favour
     * the other variants.
     */
    private void measure(Target target) throws IOException {
        for (Variant variant : VARIANTS) {
            create(target, variant);
        }
        Variant plain = VARIANTS.getFirst();
        double rate = STEADY
                * Measurement.of(
                                target,
                                change(plain),
                                size.warmUp().warm(target, change(plain), CONNECTIONS),
                                Load.closed(CONNECTIONS, size.measured()))
                        .perSecond();
        List<Cost> costs = new ArrayList<>();
        for (Variant variant : VARIANTS.reversed()) {
            costs.add(cost(target, variant, rate));
        }
        costs.reversed().forEach(cost -> add(target, cost, costs.getLast()));
    }

    /** The cost of one variant. */
    private record Cost(Variant variant, LoadGenerator.Result result, Duration cpu) {
        double microsPerWrite() {
            return cpu.toNanos() / 1e3 / Math.max(1, result.requests());
        }
    }

    private Cost cost(Target target, Variant variant, double rate) throws IOException {
        Workload workload = change(variant);
        LoadGenerator generator = size.warmUp().warm(target, workload, CONNECTIONS);
        DELIVERED.await(target);
        Duration before = target.usage().cpu();
        LoadGenerator.Result result = generator.run(Load.paced(CONNECTIONS, size.measured(), rate));
        DELIVERED.await(target);
        return new Cost(variant, result, target.usage().cpu().minus(before));
    }

    private void add(Target target, Cost cost, Cost plain) {
        String line = String.format(
                Locale.ROOT,
                "| %s | %s | %,.0f | %.2f | %.0f | %.2f | %s |",
                target.name(),
                cost.variant().name(),
                cost.result().perSecond(),
                cost.result().latencies().getValueAtPercentile(99) / 1e3,
                cost.microsPerWrite(),
                cost.microsPerWrite() / plain.microsPerWrite(),
                cost == plain ? "" : "≤ " + TARGET);
        System.err.println(line);
        lines.add(line);
    }

    private static void create(Target target, Variant variant) throws IOException {
        Workload create = Workload.forOperation(
                "CreateTable",
                n -> "{\"TableName\":\"" + variant.table() + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\","
                        + "\"AttributeType\":\"S\"}" + variant.attributes()
                        + "],\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                        + "\"BillingMode\":\"PAY_PER_REQUEST\"" + variant.settings() + "}");
        Workload describe = Workload.forOperation("DescribeTable", n -> "{\"TableName\":\"" + variant.table() + "\"}");
        SingleRequest.send(target.address(), create.request(0));
        SingleRequest.awaitResponse(
                target.address(), describe, response -> response.contains("\"TableStatus\":\"ACTIVE\""));
        if (variant.table().equals(EXPIRING)) {
            enableTimeToLive(target);
        }
        if (variant.table().equals(ARCHIVED)) {
            BackupCosts.enableRecovery(target, ARCHIVED);
        }
    }

    private static void enableTimeToLive(Target target) throws IOException {
        Workload enable = Workload.forOperation(
                "UpdateTimeToLive",
                n -> "{\"TableName\":\"" + EXPIRING + "\",\"TimeToLiveSpecification\":{\"AttributeName\":\"n\","
                        + "\"Enabled\":true}}");
        Workload describe = Workload.forOperation("DescribeTimeToLive", n -> "{\"TableName\":\"" + EXPIRING + "\"}");
        SingleRequest.send(target.address(), enable.request(0));
        SingleRequest.awaitResponse(target.address(), describe, response -> response.contains("\"ENABLED\""));
    }

    /** The n-th request changes an item's status and its number, which is the time to live in one of the tables. */
    private Workload change(Variant variant) {
        Dataset data = Dataset.customers(size.items().getFirst());
        return Workload.forOperation(
                Workload.PUT,
                n -> "{\"TableName\":\"" + variant.table() + "\",\"Item\":{" + data.keyOfRequest(n)
                        + ",\"status\":{\"S\":\"status-" + n % 1_000 + "\"},\"n\":{\"N\":\"" + (FAR + n)
                        + "\"},\"payload\":{\"S\":\"" + data.payload() + "\"}}}");
    }

    private String markdown() {
        return "| system | table | writes/s | p99 ms | CPU µs/write | ÷ plain | target |\n"
                + "|---|---|---:|---:|---:|---:|---:|\n" + String.join("\n", lines) + "\n";
    }
}
