package dev.tepui.e2e.bench;

import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks stream sinks on three members at a steady write rate: the latency from a write's acknowledgement to the
 * arrival of its change, and the members' CPU time compared with a table without a sink. Each write changes an item of
 * about 1 KiB. The sinks have their default settings.
 */
final class SinkCosts {
    private static final double WRITES_PER_SECOND = 1_000;
    private static final int P99_TARGET_MILLIS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String TOPIC = "changes";
    private static final String SECRET = "runtime";
    private static final String TOKEN = "b".repeat(32);

    /**
     * A table to measure.
     *
     * @param sink the sink's members in the admin API, without its name; null for no sink
     */
    private record Variant(String name, String table, String sink) {}

    /** The result for one variant. */
    private record Cost(
            Variant variant, LoadGenerator.Result writes, Histogram delivery, Duration cpu, Duration broker) {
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
    static String run(Targets targets, Size size) throws IOException {
        DeliveryLatencies latencies = new DeliveryLatencies();
        try (StandalonePool pool = targets.sinkPool();
                KafkaBroker broker = targets.kafka();
                SinkReceivers receivers = new SinkReceivers(latencies::recordReceipt)) {
            return new SinkCosts(size, pool, broker, latencies, receivers).measure();
        }
    }

    /** The table without a sink is last: a JVM keeps getting faster, and that must not favour the sinks. */
    private String measure() throws IOException {
        String kafka =
                "\"kafka\":{\"bootstrapServers\":[\"" + broker.plaintextAddress() + "\"],\"topic\":\"" + TOPIC + "\"}";
        List<Variant> variants = List.of(
                new Variant("HTTP", "http", "\"url\":\"" + receivers.url() + "\""),
                new Variant("function", "function", "\"function\":{},\"credentialsSecretName\":\"" + SECRET + "\""),
                new Variant("Kafka", "kafka", kafka),
                new Variant("none", "plain", null));
        pool.setCredentials(Map.of(SECRET, Map.of("token", TOKEN)));
        broker.createTopics(List.of(TOPIC), 3, Map.of());
        variants.forEach(this::create);
        receivers.startConsumer(broker, TOPIC);
        for (int member = 0; member < pool.addresses().size(); member++) {
            InetSocketAddress api = pool.lambdaAddress(member);
            receivers.startFunction(api.getHostString() + ":" + api.getPort() + "/" + TOKEN);
        }
        for (Variant variant : variants) {
            measure(variant, size.warmUp().atMost());
        }
        List<Cost> costs = new ArrayList<>();
        for (Variant variant : variants) {
            costs.add(measure(variant, size.measured()));
        }
        StringBuilder report = new StringBuilder("| sink | writes/s | write p99 ms | delivery p50 ms | delivery p99 ms"
                + " | target | CPU µs/write | CPU µs/change for the sink | broker CPU µs/change |\n"
                + "|---|---:|---:|---:|---:|---:|---:|---:|---:|\n");
        costs.forEach(cost -> report.append(line(cost, costs.getLast())));
        return report.toString();
    }

    private void create(Variant variant) {
        String path = "/v1/tables/" + variant.table();
        String sinks = variant.sink() == null ? "" : "{\"name\":\"bench\"," + variant.sink() + "}";
        HttpResponse<String> response = pool.admin(
                0,
                "PUT",
                path,
                "{\"resource\":\"" + variant.table() + "\",\"definition\":{\"TableName\":\"" + variant.table()
                        + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}],"
                        + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                        + "\"BillingMode\":\"PAY_PER_REQUEST\"},\"streamSinks\":[" + sinks + "]}");
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException("cannot create the table " + variant.table() + ": " + response.body());
        }
        for (int i = 0; i < pool.addresses().size(); i++) {
            int member = i;
            await("the table " + variant.table() + " and its sink are active", () -> {
                String state = pool.admin(member, "GET", path, "").body();
                return state.contains("\"ACTIVE\"") && !state.contains("\"STARTING\"") && !state.contains("CREATING");
            });
        }
    }

    private Cost measure(Variant variant, Duration duration) throws IOException {
        LoadGenerator generator = new LoadGenerator(pool::addresses, change(variant), nextWrite);
        if (variant.sink() != null) {
            generator.onSuccess(latencies::recordAcknowledgement);
        }
        Duration cpuBefore = cpu();
        Duration brokerBefore = ProcessUsage.of(broker.process()).cpu();
        LoadGenerator.Result writes =
                generator.run(Load.paced(Comparison.MOST_CONNECTIONS, duration, WRITES_PER_SECOND));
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

    private Workload change(Variant variant) {
        Dataset data = Dataset.customers(size.items().getFirst());
        return Workload.forOperation(
                Workload.PUT,
                n -> "{\"TableName\":\"" + variant.table() + "\",\"Item\":{" + data.keyOfRequest(n)
                        + ",\"last\":{\"S\":\"" + DeliveryLatencies.MARKER + n + "\"},\"payload\":{\"S\":\""
                        + data.payload() + "\"}}}");
    }

    private static String line(Cost cost, Cost plain) {
        double cpu = cost.microsPerWrite(cost.cpu());
        boolean hasSink = cost.variant().sink() != null;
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
