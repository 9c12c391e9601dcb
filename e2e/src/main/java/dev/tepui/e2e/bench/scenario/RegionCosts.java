package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks the cost and the replication latency of writes to a global table. It uses two pools of one member each,
 * with a steady load on the first.
 */
public final class RegionCosts {
    private static final double CPU_TARGET = 1.6;
    private static final String LATENCY_TARGET = "p50 < 100, p99 < 1,000";
    private static final double RATE = 2_000;
    private static final Duration ONE_WAY = Duration.ofMillis(50);
    private static final int CONNECTIONS = 16;

    /** The number of clients that each write their own item and poll for it in the other region. */
    private static final int PROBES = 8;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    /** A write that has not arrived after this time is a failure, not a measurement. */
    private static final Duration ARRIVED_WITHIN = Duration.ofSeconds(30);

    /** Regions poll each other every second; when that is their only activity, all writes have been replicated. */
    private static final IdleThreshold SENT = new IdleThreshold(0.5, Duration.ofMillis(400), Duration.ofMinutes(2));

    private static final String HERE = JoinedPools.REGIONS.getFirst();
    private static final String THERE = JoinedPools.REGIONS.getLast();

    private final Size size;
    private final Dataset plain;
    private final Dataset shared;
    private final StringBuilder table = new StringBuilder("""
            | table | writes/s | local CPU µs/write | ÷ single region | remote CPU µs/write | target |
            |---|---:|---:|---:|---:|---|
            """);

    public RegionCosts(Size size) {
        this.size = size;
        this.plain = Dataset.customers(size.items().getFirst());
        this.shared = plain.named("shared");
    }

    /** The results as Markdown. Closes the pools. */
    public String run(JoinedPools pools) throws IOException {
        try (pools;
                Target here = target(HERE, pools);
                Target there = target(THERE, pools)) {
            new DatasetLoader(here).create(plain);
            new DatasetLoader(here).create(shared);
            new TableJobs(here).addRegion(shared.table(), THERE);
            // Measure the plain table last: a JVM keeps getting faster, and that must not favour the global table.
            Cost both = cost(here, there, shared);
            Cost alone = cost(here, there, plain);
            add("single region", alone, alone, "");
            add("two regions", both, alone, "≤ " + CPU_TARGET);
            pools.setLatency(ONE_WAY);
            Histogram arrival = arrival(here, there);
            String line = String.format(
                    Locale.ROOT,
                    "| %,d | %.0f | %.0f | %.0f | %s |%n",
                    arrival.getTotalCount(),
                    arrival.getValueAtPercentile(50) / 1e3,
                    arrival.getValueAtPercentile(99) / 1e3,
                    arrival.getMaxValue() / 1e3,
                    LATENCY_TARGET);
            System.err.print(line);
            return table + """

                    | sampled writes | replication lag in ms: p50 | p99 | longest | target |
                    |---:|---:|---:|---:|---|
                    """ + line;
        }
    }

    private static Target target(String region, JoinedPools pools) {
        StandalonePool pool = pools.pool(region);
        return new Target(region, pool.addresses(), pool.processes(), Duration.ZERO, () -> {});
    }

    /** The cost of writes to a table in both regions, including all background work that they cause. */
    private record Cost(LoadGenerator.Result result, Duration here, Duration there) {
        double microsHere() {
            return here.toNanos() / 1e3 / Math.max(1, result.requests());
        }

        double microsThere() {
            return there.toNanos() / 1e3 / Math.max(1, result.requests());
        }
    }

    private Cost cost(Target here, Target there, Dataset data) throws IOException {
        LoadGenerator generator = size.warmUp().warm(here, Workload.put(data), CONNECTIONS);
        SENT.await(here);
        Duration before = here.usage().cpu();
        Duration beforeThere = there.usage().cpu();
        LoadGenerator.Result result = generator.run(Load.paced(CONNECTIONS, size.measured(), RATE));
        SENT.await(here);
        return new Cost(
                result, here.usage().cpu().minus(before), there.usage().cpu().minus(beforeThere));
    }

    private void add(String name, Cost cost, Cost alone, String target) {
        String line = String.format(
                Locale.ROOT,
                "| %s | %,.0f | %.0f | %.2f | %.0f | %s |%n",
                name,
                cost.result().perSecond(),
                cost.microsHere(),
                cost.microsHere() / alone.microsHere(),
                cost.microsThere(),
                target);
        System.err.print(line);
        table.append(line);
    }

    /**
     * Measures the microseconds from sending a write until a read in the other region returns it, under the steady
     * load.
     */
    private Histogram arrival(Target here, Target there) throws IOException {
        LoadGenerator load = new LoadGenerator(here.address(), Workload.put(shared), 0);
        List<CompletableFuture<Histogram>> probes = new ArrayList<>();
        long end = System.nanoTime() + size.steady().toNanos();
        for (int i = 0; i < PROBES; i++) {
            String key = "probe-" + i;
            probes.add(CompletableFuture.supplyAsync(
                    () -> probe(here.address(), there.address(), key, end),
                    Thread.ofPlatform().daemon()::start));
        }
        load.run(Load.paced(CONNECTIONS, size.steady(), RATE));
        Histogram all = new Histogram(3);
        try {
            probes.forEach(probe -> all.add(probe.join()));
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
        return all;
    }

    private Histogram probe(InetSocketAddress here, InetSocketAddress there, String key, long end) {
        String start = "{\"TableName\":\"" + shared.table() + "\",";
        String attribute = "{\"pk\":{\"S\":\"" + key + "\"}";
        Workload put = Workload.forOperation(
                Workload.PUT, n -> start + "\"Item\":" + attribute + ",\"sent\":{\"S\":\"" + mark(n) + "\"}}}");
        Workload get = Workload.forOperation("GetItem", n -> start + "\"Key\":" + attribute + "}}");
        Histogram arrival = new Histogram(3);
        try (SequentialConnection writer = new SequentialConnection(here);
                SequentialConnection reader = new SequentialConnection(there)) {
            for (long n = 0; n == 0 || System.nanoTime() < end; n++) {
                long sent = System.nanoTime();
                writer.send(put.request(n));
                while (!reader.send(get.request(n)).contains(mark(n))) {
                    if (System.nanoTime() - sent > ARRIVED_WITHIN.toNanos()) {
                        throw new IOException("a write was not replicated within " + ARRIVED_WITHIN);
                    }
                    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                }
                arrival.recordValue((System.nanoTime() - sent) / 1_000);
            }
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        return arrival;
    }

    private static String mark(long n) {
        return "write " + n + ".";
    }
}
