package dev.tepui.e2e.bench.scenario;

import static dev.tepui.e2e.bench.report.IsolationReport.format;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Orders;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.IsolationReport;
import dev.tepui.e2e.bench.run.Concurrently;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.run.SmallClient;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.SinkReceivers;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Benchmarks how much other tables and background work delay a {@link SmallClient}. The client also runs alone between
 * the scenarios, so that a change in the machine's speed affects both sides of a ratio. The environment variable
 * {@code SCENARIOS} selects some of them, separated by spaces.
 */
public final class Isolation {
    private static final int LOAD_TARGET = 3;
    private static final int BACKGROUND_TARGET = 2;
    private static final int BATCH_CONNECTIONS = 16;
    private static final int SCANS = 8;
    private static final double SINK_WRITES_PER_SECOND = 500;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Dataset OTHER = Dataset.customers(10_000).named("other");

    private interface Scenario {
        void run() throws IOException;
    }

    private final Targets targets;
    private final Size size;
    private final ManagedPool pool;
    private final SmallClient client;
    private final IsolationReport report = new IsolationReport();
    private final RandomItems large;
    private final Set<RandomItems> loaded = new HashSet<>();

    /** A load runs for this long before the client starts, and the pool has this long to recover from it. */
    private final Duration lead;

    private Isolation(Targets targets, Size size, ManagedPool pool) {
        this.targets = targets;
        this.size = size;
        this.pool = pool;
        this.client = new SmallClient(pool);
        this.large = new RandomItems("large", size.items().getLast());
        this.lead = size.measured().dividedBy(10);
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        return run(targets, size, System.getenv("SCENARIOS"));
    }

    /** Runs the listed scenarios, or all for null. */
    public static String run(Targets targets, Size size, String names) throws IOException {
        try (ManagedPool pool = targets.managedPool("isolation", Map.of())) {
            return new Isolation(targets, size, pool).run(names);
        }
    }

    private String run(String names) throws IOException {
        SequencedMap<String, Scenario> scenarios = new LinkedHashMap<>();
        scenarios.put("overload", this::overload);
        scenarios.put("hot-key", this::hotKey);
        scenarios.put("scans", this::scans);
        scenarios.put("verification", this::verification);
        // Before the table gets indexes.
        scenarios.put("restore", this::restore);
        scenarios.put("backfill", this::backfill);
        scenarios.put("import", this::importTable);
        scenarios.put("batches", this::batches);
        scenarios.put("expiry", this::expiry);
        scenarios.put("sinks", this::sinks);
        scenarios.put("tenants", () -> TenantFlood.run(targets, size, report));
        // Last, because the new processes are cold.
        scenarios.put("rebuild", this::rebuild);
        scenarios.put("move", this::move);
        select(scenarios, Objects.requireNonNullElse(names, ""));
        warmUp();
        for (Scenario scenario : scenarios.values()) {
            IdleThreshold.POOL_SETTLED.await(pool.target());
            report.addAlone(client.measure(size.steady()));
            scenario.run();
        }
        return report.markdown();
    }

    /** Keeps the scenarios in a list that is separated by spaces, or all if it is empty. */
    static void select(Map<String, ?> scenarios, String names) {
        List<String> selected = names.isBlank() ? List.copyOf(scenarios.keySet()) : List.of(names.split(" +"));
        if (!scenarios.keySet().containsAll(selected)) {
            throw new IllegalArgumentException("SCENARIOS may list only " + scenarios.keySet());
        }
        scenarios.keySet().retainAll(selected);
    }

    private void warmUp() throws IOException {
        DatasetLoader loader = new DatasetLoader(pool.target());
        loader.create(OTHER);
        loader.create(SmallClient.DATA);
        loader.fill(SmallClient.DATA, 0);
        size.warmUp().warm(pool.target(), members(), Workload.put(OTHER), Size.MOST_CONNECTIONS);
        // Waiting and rejecting have their own code, which the JVM must have compiled too.
        for (Workload flood : List.of(Workload.getEventual(OTHER), Workload.put(OTHER))) {
            Load load = Load.closed(size.connections().getFirst(), size.steady());
            CompletableFuture<?> flooding = Concurrently.start(() -> send(flood, load));
            client.measure(size.steady());
            flooding.join();
        }
        client.measure(size.steady());
    }

    private void overload() throws IOException {
        Workload put = Workload.put(OTHER);
        int connections = size.connections().getFirst();
        long leaderChanges = pool.leaderChanges();
        Load usual = Load.closed(Size.MOST_CONNECTIONS, size.steady().dividedBy(2));
        double before = send(put, usual).perSecond();
        double overloaded = send(put, Load.closed(connections, size.steady())).perSecond();
        double peak = (before + send(put, usual).perSecond()) / 2;
        report.addFigure("Writes/s on 64 connections", format("%,.0f", peak), "");
        report.addFigure("Successful writes in overload ÷ that", format("%.2f", overloaded / peak), "≥ 0.8");
        beside("Writes to another table, " + connections + " connections", put, closed(connections));
        LockSupport.parkNanos(lead.toNanos());
        report.add("Two seconds after that", BACKGROUND_TARGET, client.measure(size.steady()), "");
        beside(
                "Reads of another table, " + connections + " connections",
                Workload.getEventual(OTHER),
                closed(connections));
        report.addFigure("Leader changes in overload", format("%d", pool.leaderChanges() - leaderChanges), "0");
    }

    private void hotKey() throws IOException {
        Dataset own = SmallClient.DATA;
        Workload hot = Workload.forOperation(
                Workload.PUT,
                n -> "{\"TableName\":\"" + own.table() + "\",\"Item\":" + own.item(own.key(own.items())) + "}");
        beside(
                "A hot key in the client's own table",
                hot,
                closed(size.connections().getFirst()));
    }

    private void scans() throws IOException {
        Workload scan = jobTable().scan();
        send(scan, Load.closed(SCANS, size.steady()));
        IdleThreshold.POOL_SETTLED.await(pool.target());
        beside("Eight scans of another table", scan, closed(SCANS));
    }

    private void verification() throws IOException {
        jobTable();
        VerificationPass idle = VerificationPass.run(pool.members(), PATIENCE);
        report.addFigure("Verification of an idle pool", idle.rates(), "");
        IdleThreshold.POOL_SETTLED.await(pool.target());
        CompletableFuture<VerificationPass> busy =
                Concurrently.start(() -> VerificationPass.run(pool.members(), PATIENCE));
        during(
                "All files are checked and all replicas compared",
                busy,
                members(),
                size.measured().multipliedBy(8));
        report.addFigure("Verification beside the client", busy.join().rates(), "");
    }

    private void backfill() throws IOException {
        RandomItems table = jobTable();
        long startNanos = System.nanoTime();
        createIndex(table, "idle").join();
        double perSecond = table.keys().items() / ((System.nanoTime() - startNanos) / 1e9);
        report.addFigure("Index entries/s of a backfill on an idle pool", format("%,.0f", perSecond), "≥ 10,000");
        IdleThreshold.POOL_SETTLED.await(pool.target());
        during("An index of another table is backfilled", createIndex(table, "busy"), members(), size.measured());
    }

    private CompletableFuture<?> createIndex(RandomItems table, String name) throws IOException {
        SingleRequest.send(members().getFirst(), table.createIndex(name).request(0));
        return until(table.keys(), RandomItems.hasActiveIndex(name));
    }

    private void restore() throws IOException {
        Dataset table = jobTable().keys();
        String backup = BackupCosts.backUp(pool.target(), table);
        IdleThreshold.POOL_SETTLED.await(pool.target());
        CompletableFuture<?> restored = Concurrently.start(() -> {
            BackupCosts.restore(pool.target(), table, backup);
            return null;
        });
        during("Another table is restored", restored, members(), size.measured());
    }

    private void importTable() throws IOException {
        Orders orders = new Orders(size.items().getFirst(), 500, false);
        orders.writeJson(pool.members().bucket("imports").resolve("imported"));
        CompletableFuture<?> imported = Concurrently.start(() -> {
            new TableJobs(pool.target()).importTable("imports", "imported", orders.items());
            return null;
        });
        during("Another table is imported", imported, members(), size.measured());
    }

    private void batches() throws IOException {
        new DatasetLoader(pool.target()).create(large.keys());
        send(large.load(), Load.closed(BATCH_CONNECTIONS, size.steady()));
        beside("BatchWriteItem to another table, 16 connections", large.load(), closed(BATCH_CONNECTIONS));
        fill(large);
        report.add("Compaction after that load", BACKGROUND_TARGET, client.measure(size.measured()), "");
    }

    private void expiry() throws IOException {
        RandomItems table = new RandomItems(
                Dataset.customers(size.items().getFirst()).named("expiring"),
                Instant.now().plus(size.steady().multipliedBy(3)));
        new DatasetLoader(pool.target()).create(table.keys());
        SingleRequest.send(members().getFirst(), table.enableTimeToLive().request(0));
        fill(table);
        LockSupport.parkNanos(Duration.between(Instant.now(), table.expires()).toNanos());
        during(
                "All items of another table expire",
                until(table.keys(), state -> state.contains("\"ItemCount\":0")),
                members(),
                size.measured());
    }

    private void sinks() throws IOException {
        try (KafkaBroker broker = targets.kafka();
                SinkReceivers receivers = new SinkReceivers(json -> {})) {
            for (SinkTables.Sink sink : SinkTables.create(pool.members(), broker, receivers)) {
                Workload put = Workload.forOperation(Workload.PUT, sink.change(OTHER));
                send(put, paced(size.steady()));
                beside(
                        "500 writes/s to another table, sink: " + sink.name(),
                        put,
                        paced(size.measured().plus(lead).plus(lead)));
                receivers.check();
            }
        }
    }

    private void rebuild() throws IOException {
        if (!loaded.contains(large)) {
            new DatasetLoader(pool.target()).create(large.keys());
            fill(large);
            IdleThreshold.POOL_SETTLED.await(pool.target());
        }
        StandalonePool members = pool.members();
        int lost = 2;
        members.processes().get(lost).stop(PATIENCE);
        members.loseVolume(lost);
        ChildProcess process = pool.restart(lost);
        process.awaitUntil("the member has started", () -> members.responds(lost, "/live"), PATIENCE);
        CompletableFuture<?> rebuilt = Concurrently.start(() -> {
            process.awaitUntil("the member is rebuilt", () -> members.responds(lost, "/ready"), PATIENCE);
            return null;
        });
        during(
                "A member is rebuilt",
                rebuilt,
                members().subList(0, lost),
                size.measured().multipliedBy(6));
    }

    private void move() throws IOException {
        jobTable();
        List<InetSocketAddress> serving = members();
        pool.addCell();
        CompletableFuture<?> moved = Concurrently.start(() -> {
            pool.members().awaitPlacement(2, PATIENCE);
            return null;
        });
        during(
                "A group splits and moves to a new cell",
                moved,
                serving,
                size.measured().multipliedBy(6));
    }

    /** Measures the client beside a load. */
    private void beside(String scenario, Workload workload, Load load) throws IOException {
        LongAdder successes = new LongAdder();
        LoadGenerator generator = generator(workload);
        generator.onSuccess(number -> successes.increment());
        CompletableFuture<LoadGenerator.Result> loading = Concurrently.start(() -> generator.run(load));
        LockSupport.parkNanos(lead.toNanos());
        long startNanos = System.nanoTime();
        successes.reset();
        SmallClient.Result measured = client.measure(size.measured());
        double perSecond = successes.sum() / ((System.nanoTime() - startNanos) / 1e9);
        LoadGenerator.Result other = loading.join();
        String work = format(
                "%,.0f/s, p99 %,.0f ms, %,d throttled",
                perSecond, IsolationReport.p99(other.latencies()), other.refused());
        report.add(scenario, LOAD_TARGET, measured, work);
    }

    /** Measures the client while a job runs, and then waits for the job. */
    private void during(String scenario, CompletableFuture<?> job, List<InetSocketAddress> members, Duration atMost)
            throws IOException {
        long startNanos = System.nanoTime();
        SmallClient.Result measured = client.measure(members, atMost, job::isDone);
        job.join();
        report.add(
                scenario,
                BACKGROUND_TARGET,
                measured,
                format("done after %.0f s", (System.nanoTime() - startNanos) / 1e9));
    }

    private CompletableFuture<?> until(Dataset table, Predicate<String> description) {
        return Concurrently.start(() -> {
            SingleRequest.awaitResponse(members().getFirst(), table.describeTable(), description, PATIENCE);
            return null;
        });
    }

    private RandomItems jobTable() throws IOException {
        RandomItems table = new RandomItems("jobs", size.items().getFirst());
        if (!loaded.contains(table)) {
            new DatasetLoader(pool.target()).create(table.keys());
            fill(table);
            IdleThreshold.POOL_SETTLED.await(pool.target());
        }
        return table;
    }

    private void fill(RandomItems table) throws IOException {
        new LoadGenerator(this::members, table.load(), 0).run(Load.of(table.batches(), BATCH_CONNECTIONS, PATIENCE));
        loaded.add(table);
    }

    private static Load paced(Duration duration) {
        return Load.paced(Size.MOST_CONNECTIONS, duration, SINK_WRITES_PER_SECOND);
    }

    private Load closed(int connections) {
        return Load.closed(connections, size.measured().plus(lead).plus(lead));
    }

    private LoadGenerator.Result send(Workload workload, Load load) throws IOException {
        return generator(workload).run(load);
    }

    private LoadGenerator generator(Workload workload) {
        return new LoadGenerator(this::members, workload.countingErrors(), System.nanoTime() / 1_000 % 1_000_000_000);
    }

    private List<InetSocketAddress> members() {
        return pool.members().addresses();
    }
}
