package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.TurnResults;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.run.SmallClient;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.bench.system.Variant;
import dev.tepui.e2e.bench.system.VolumePool;
import dev.tepui.e2e.process.CloudVolume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SplittableRandom;

/**
 * Benchmarks a table that exceeds the memory on {@code PodVolumes}. Tepui, its {@link Variant}s and PostgreSQL take
 * turns, and each figure is the median of its turns. The environment variable {@code SCENARIOS} selects some scenarios.
 */
public final class DiskLatencies {
    private static final int RATE_TURNS = 5;
    private static final int RESTART_TURNS = 3;

    /** An operation in the form of each system. */
    private record Operation(String name, Workload requests, String sql) {}

    private interface Scenario {
        void run() throws IOException;
    }

    private interface Turn {
        void run(VolumePool pool) throws IOException;
    }

    private final Targets targets;
    private final Size size;
    private final RandomItems table;
    private final Load saturation;
    private final Operation updates;
    private final Operation reads;
    private final List<VolumePool> pools = new ArrayList<>();
    private final TurnResults results = new TurnResults();

    public DiskLatencies(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
        table = new RandomItems("large", size.items().getFirst());
        saturation = Load.closed(size.connections().getFirst(), size.measured());
        Workload increment = Workload.forOperation(
                Workload.UPDATE,
                n -> "{\"TableName\":\"large\",\"Key\":{" + table.keys().key(scatter(n))
                        + "},\"UpdateExpression\":\"ADD requests :one\","
                        + "\"ExpressionAttributeValues\":{\":one\":{\"N\":\"1\"}}}");
        Workload get = new Workload(
                Workload.GET_EVENTUAL,
                "GetItem",
                1,
                n -> "{\"TableName\":\"large\",\"Key\":{" + table.keys().key(scatter(-n)) + "}}");
        updates = new Operation("Updates", increment.countingErrors(), "UPDATE items SET requests = requests + 1");
        reads = new Operation("Reads", get.countingErrors(), "SELECT * FROM items");
    }

    /** Chooses keys independently of each other, as pgbench does, so that both systems hit their caches alike. */
    private long scatter(long request) {
        return new SplittableRandom(request).nextLong(table.keys().items());
    }

    /** Returns the results as Markdown. */
    public String run() throws IOException {
        DiskIsolation isolation = new DiskIsolation(size, table, results);
        SequencedMap<String, Scenario> scenarios = new LinkedHashMap<>();
        scenarios.put("rates", this::measureRates);
        scenarios.put("sync", () -> takeTurns(RATE_TURNS, this::measureOneConnection));
        scenarios.put("overload", () -> takeTurns(1, pool -> isolation.overload(pool, updates.requests())));
        scenarios.put("large-items", () -> takeTurns(1, isolation::largeItems));
        scenarios.put("verification", () -> takeTurns(1, isolation::verification));
        scenarios.put("backfill", () -> takeTurns(1, isolation::backfill));
        // Last, because new processes are cold.
        scenarios.put("restart", () -> measureRestarts("Restart in s"));
        scenarios.put("rebuild", () -> takeTurns(1, isolation::rebuild));
        scenarios.put("move", () -> takeTurns(1, isolation::move));
        Isolation.select(scenarios, Objects.requireNonNullElse(System.getenv("SCENARIOS"), ""));
        try {
            for (Variant variant : targets.thisBuildAndVariants()) {
                pools.add(targets.poolOnVolumes(variant));
            }
            if (scenarios.containsKey("restart")) {
                measureRestarts("Restart of an empty member in s");
            }
            takeTurns(1, this::fill);
            for (Scenario scenario : scenarios.values()) {
                scenario.run();
            }
            return results.markdown();
        } finally {
            for (VolumePool pool : pools) {
                pool.close();
            }
        }
    }

    private void takeTurns(int turns, Turn turn) throws IOException {
        for (int round = 0; round < Math.min(turns, size.turns(turns)); round++) {
            for (VolumePool pool : pools) {
                turn.run(pool);
                pool.settle();
            }
        }
    }

    private void fill(VolumePool pool) throws IOException {
        pool.volumes().limit(CloudVolume.Limits.NONE);
        DatasetLoader loader = new DatasetLoader(pool.managed().target());
        loader.create(table.keys());
        loader.create(SmallClient.DATA);
        loader.fill(SmallClient.DATA, 0);
        loader.fill(table);
        pool.settle();
        for (Workload workload : List.of(updates.requests(), reads.requests(), Workload.put(SmallClient.DATA))) {
            size.warmUp().warm(pool.managed().target(), pool.addresses(), workload, saturation.connections());
        }
    }

    private void measureRates() throws IOException {
        try (PostgresCluster postgres = targets.postgres(table.keys().items())) {
            for (Operation operation : List.of(updates, reads)) {
                for (int turn = 0; turn < size.turns(RATE_TURNS); turn++) {
                    takeTurns(1, pool -> measure(pool, operation));
                    measure(postgres, operation);
                }
            }
        }
    }

    private void measure(VolumePool pool, Operation operation) throws IOException {
        CloudVolume.Usage before = pool.volumes().usage();
        Measurement measured = pool.measure(operation.requests(), saturation);
        record(
                operation,
                pool.name(),
                measured.perSecond(),
                pool.volumes().usage().minus(before));
        results.add(operation.name() + ": CPU µs each", pool.name(), measured.cpuMicrosPerRequest());
        results.add(
                operation.name() + ": errors", pool.name(), measured.result().refused());
    }

    private void measure(PostgresCluster postgres, Operation operation) throws IOException {
        String script = "\\set id random(1, " + table.keys().items() + ")\n" + operation.sql() + " WHERE id = :id;";
        CloudVolume.Usage before = postgres.volumes().usage();
        double perSecond = postgres.measure(script, saturation);
        CloudVolume.Usage used = postgres.volumes().usage().minus(before);
        record(operation, "PostgreSQL " + postgres.version(), perSecond, used);
        postgres.settle();
    }

    private void record(Operation operation, String system, double perSecond, CloudVolume.Usage used) {
        double seconds = size.measured().toNanos() / 1e9;
        results.add(operation.name() + "/s", system, perSecond);
        results.add(operation.name() + ": disk operations/s", system, (used.reads() + used.writes()) / seconds);
    }

    private void measureOneConnection(VolumePool pool) throws IOException {
        Load load = Load.closed(1, size.measured().dividedBy(6));
        Workload put = Workload.put(SmallClient.DATA);
        CloudVolume.Usage before = pool.volumes().usage();
        Measurement measured = pool.measure(put, load);
        double copies = (double) measured.result().requests() * pool.addresses().size();
        results.add("One connection: write p50 in µs", pool.name(), 1e3 * measured.p50Millis());
        results.add(
                "One connection: disk writes each",
                pool.name(),
                pool.volumes().usage().minus(before).writes() / copies);
        pool.volumes().limit(CloudVolume.Limits.NONE);
        results.add(
                "One connection: the same p50 without latency",
                pool.name(),
                1e3 * pool.measure(put, load).p50Millis());
    }

    private void measureRestarts(String figure) throws IOException {
        takeTurns(1, VolumePool::settle);
        takeTurns(RESTART_TURNS, pool -> results.add(figure, pool.name(), pool.restart(1)));
    }
}
