package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Concurrently;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.IdleUsage;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Benchmarks a pool with thousands of tables against one with a single table. Every tenth table has an index, a stream,
 * a time to live and point-in-time recovery. The pools take turns, and no operator is involved.
 */
public final class TableCountScaling {
    private static final int FEATURED_EVERY = 10;
    private static final int CONNECTIONS = 16;
    private static final int TIMED_CREATIONS = 10;
    private static final double REQUESTS_PER_SECOND = 500;
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final IdleThreshold SETTLED = new IdleThreshold(0.6, Duration.ofSeconds(2), PATIENCE);
    private static final Dataset DATA = Dataset.customers(1_000);

    /** The archives run at their default interval. */
    private static final Map<String, String> SETTINGS = Map.of("TEPUI_ARCHIVE_SECONDS", "60");

    private static final String FEATURES = """
            "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},\
            {"AttributeName":"owner","AttributeType":"S"}],\
            "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}],"BillingMode":"PAY_PER_REQUEST",\
            "GlobalSecondaryIndexes":[{"IndexName":"owners","Projection":{"ProjectionType":"ALL"},\
            "KeySchema":[{"AttributeName":"owner","KeyType":"HASH"}]}],\
            "StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_IMAGE"}""";

    private final Size size;
    private final MarkdownTable results;

    private TableCountScaling(Size size) {
        this.size = size;
        results = new MarkdownTable("figure", "one table", tables() + " tables", "ratio");
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        try (ManagedPool few = targets.managedPool("one-table", SETTINGS);
                ManagedPool many = targets.managedPool("many-tables", SETTINGS)) {
            return new TableCountScaling(size).compare(few, many);
        }
    }

    private long tables() {
        return size.items().getFirst();
    }

    private String compare(ManagedPool few, ManagedPool many) throws IOException {
        for (Target pool : List.of(few.target(), many.target())) {
            DatasetLoader loader = new DatasetLoader(pool);
            loader.create(DATA);
            loader.fill(DATA, 0);
            for (Workload workload : List.of(Workload.put(DATA), Workload.getStrong(DATA))) {
                size.warmUp().warm(pool, pool.addresses(), workload, CONNECTIONS);
            }
        }
        long start = System.nanoTime();
        createAll(many.target());
        results.add("Creation of all tables, s | | %.1f |", (System.nanoTime() - start) / 1e9);
        SETTLED.await(many.target());

        CompletableFuture<IdleUsage> measuring = Concurrently.start(() -> IdleUsage.of(few.target(), size.steady()));
        IdleUsage idle = IdleUsage.of(many.target(), size.steady());
        add("Idle CPU of three members, % of a core", measuring.join().cpuPercent(), idle.cpuPercent());
        add("Resident MiB per member", measuring.join().residentKib() / 1024.0, idle.residentKib() / 1024.0);
        compareLatency(few.target(), many.target(), Workload.getStrong(DATA));
        compareLatency(few.target(), many.target(), Workload.put(DATA));
        add("List of all tables for the operator, ms", listMillis(few), listMillis(many));
        for (boolean isFeatured : List.of(false, true)) {
            add(
                    (isFeatured ? "CreateTable with an index and a stream" : "CreateTable") + " until ACTIVE, ms",
                    creationMillis(few.target(), isFeatured),
                    creationMillis(many.target(), isFeatured));
        }
        return results.toString();
    }

    private void createAll(Target pool) throws IOException {
        long featured = tables() / FEATURED_EVERY;
        send(pool, tables(), "CreateTable", n -> definition("table-" + n, n % FEATURED_EVERY == 0));
        for (long n = 0; n < featured; n++) {
            awaitActive(pool, "table-" + n * FEATURED_EVERY);
        }
        send(
                pool,
                featured,
                "UpdateTimeToLive",
                n -> new RandomItems("table-" + n * FEATURED_EVERY, 0)
                        .enableTimeToLive()
                        .body()
                        .apply(0));
        for (long n = 0; n < featured; n++) {
            BackupCosts.enableRecovery(pool, "table-" + n * FEATURED_EVERY);
        }
    }

    private static void send(Target pool, long count, String operation, LongFunction<String> body) throws IOException {
        new LoadGenerator(pool::addresses, Workload.forOperation(operation, body), 0)
                .run(Load.of(count, CONNECTIONS, PATIENCE));
    }

    private static String definition(String table, boolean isFeatured) {
        return isFeatured
                ? "{\"TableName\":\"" + table + "\"," + FEATURES + "}"
                : DATA.named(table).createTable().body().apply(0);
    }

    private static void awaitActive(Target pool, String table) throws IOException {
        SingleRequest.awaitResponse(
                pool.address(),
                DATA.named(table).describeTable(),
                description -> description.contains("\"TableStatus\":\"ACTIVE\""),
                PATIENCE);
    }

    /** Returns the median. */
    private static double creationMillis(Target pool, boolean isFeatured) throws IOException {
        long[] nanos = new long[TIMED_CREATIONS];
        for (int i = 0; i < nanos.length; i++) {
            String table = "timed-" + isFeatured + "-" + i;
            // Otherwise each creation would begin just after a round of the pool's periodic tasks.
            LockSupport.parkNanos(Duration.ofMillis(37L * i).toNanos());
            long start = System.nanoTime();
            SingleRequest.send(
                    pool.address(),
                    Workload.forOperation("CreateTable", n -> definition(table, isFeatured))
                            .request(0));
            awaitActive(pool, table);
            nanos[i] = System.nanoTime() - start;
        }
        return LongStream.of(nanos).sorted().toArray()[nanos.length / 2] / 1e6;
    }

    /** Returns the fastest of some calls. */
    private static double listMillis(ManagedPool pool) {
        return IntStream.range(0, Measurement.ROUNDS)
                .mapToDouble(round -> {
                    long start = System.nanoTime();
                    if (!pool.members().responds(0, "/v1/tables")) {
                        throw new IllegalStateException("the pool does not list its tables");
                    }
                    return (System.nanoTime() - start) / 1e6;
                })
                .min()
                .orElseThrow();
    }

    private void compareLatency(Target few, Target many, Workload workload) throws IOException {
        List<Measurement> both = Measurement.alternating(List.of(few, many), pool -> measure(pool, workload));
        add(
                workload.name() + ", p50 ms",
                both.getFirst().p50Millis(),
                both.getLast().p50Millis());
        add(
                workload.name() + ", p99 ms",
                both.getFirst().p99Millis(),
                both.getLast().p99Millis());
    }

    private Measurement measure(Target pool, Workload workload) throws IOException {
        LoadGenerator generator = new LoadGenerator(pool::addresses, workload, 0);
        return Measurement.of(pool, workload, generator, Load.paced(CONNECTIONS, size.measured(), REQUESTS_PER_SECOND));
    }

    private void add(String figure, double few, double many) {
        results.add("%s | %,.2f | %,.2f | %.2f", figure, few, many, many / few);
    }
}
