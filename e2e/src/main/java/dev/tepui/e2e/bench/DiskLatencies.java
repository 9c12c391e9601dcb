package dev.tepui.e2e.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Benchmarks a table that exceeds the cache on disks with latency. Tepui, its {@link Variant}s and PostgreSQL take
 * turns, and each figure is the median of its turns.
 */
final class DiskLatencies {
    /** The rate of updates varies most, because compactions run in only some turns. */
    private static final int UPDATE_TURNS = 71;

    private static final int READ_TURNS = 25;
    private static final int LATENCY_TURNS = 13;
    private static final int LARGE_ITEM_CONNECTIONS = 16;
    private static final Dataset LARGE_ITEMS = new Dataset("documents", 1, 1_000, RandomItems.text(60_000));

    /** An operation in the form of each system, and the disk latencies at which it is measured. */
    private record Operation(String name, Workload requests, String sql, List<Integer> latencyMillis, int turns) {
        String row(int millis) {
            return name + "/s, " + millis + " ms";
        }
    }

    private record Pool(String name, ManagedPool managed, Contender turns) {
        /** Waits for compactions, which would otherwise slow down the next system. */
        void awaitIdle() throws IOException {
            setLatency(0);
            IdleThreshold.POOL_SETTLED.await(managed.target());
        }

        void setLatency(int millis) {
            for (int member = 0; member < managed.members().addresses().size(); member++) {
                managed.members().attachFaultyDisk(member).setLatency(Duration.ofMillis(millis));
            }
        }
    }

    private final Targets targets;
    private final Size size;
    private final RandomItems table;
    private final Load saturation;
    private final Operation updates;
    private final Operation reads;
    private final Workload largePuts = Workload.put(LARGE_ITEMS).countingErrors();
    private final TurnResults results = new TurnResults();

    DiskLatencies(Targets targets, Size size) {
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
        updates = new Operation(
                "Updates",
                increment.countingErrors(),
                "UPDATE items SET requests = requests + 1",
                List.of(0, 1),
                UPDATE_TURNS);
        reads = new Operation("Reads", get.countingErrors(), "SELECT * FROM items", List.of(1, 4), READ_TURNS);
    }

    /** Chooses keys independently of each other, as pgbench does, so that both systems hit their caches alike. */
    private long scatter(long request) {
        return new SplittableRandom(request).nextLong(table.keys().items());
    }

    /** Returns the results as Markdown. */
    String run() throws IOException {
        List<Pool> pools = new ArrayList<>();
        try (PostgresCluster postgres = targets.postgres(table.keys().items())) {
            for (Variant variant : targets.thisBuildAndVariants()) {
                pools.add(prepare(variant.title(), targets.poolWithFaultyDisks(variant)));
            }
            return Contender.runTogether(pools.stream().map(Pool::turns).toList(), () -> alternate(pools, postgres));
        } finally {
            for (Pool pool : pools) {
                pool.turns().close();
                pool.managed().close();
            }
        }
    }

    private Pool prepare(String name, ManagedPool pool) throws IOException {
        Target target = pool.target();
        try {
            DatasetLoader loader = new DatasetLoader(target);
            for (Dataset data : List.of(table.keys(), LARGE_ITEMS, SmallClient.DATA)) {
                loader.create(data);
            }
            loader.fill(SmallClient.DATA, 0);
            loader.fill(table);
            targets.cacheTableFiles();
            for (Operation operation : List.of(updates, reads)) {
                size.warmUp().warm(target, target.addresses(), operation.requests(), saturation.connections());
            }
            IdleThreshold.POOL_SETTLED.await(target);
        } catch (IOException | RuntimeException e) {
            pool.close();
            throw e;
        }
        Contender.Client probe = new Contender.Client(Workload.put(SmallClient.DATA), null, null);
        return new Pool(
                name, pool, new Contender(new ReplicatedTarget(target, pool::restart), probe, size.measured(), null));
    }

    private String alternate(List<Pool> pools, PostgresCluster postgres) throws IOException {
        for (Pool pool : pools) {
            // Reads from a slow disk take other code paths, which the JIT has not compiled yet.
            pool.setLatency(1);
            pool.turns()
                    .measure(
                            updates.requests(),
                            Load.closed(saturation.connections(), size.warmUp().window()));
            pool.awaitIdle();
        }
        for (Operation operation : List.of(updates, reads)) {
            for (int turn = 0; turn < size.turns(operation.turns()); turn++) {
                targets.cacheTableFiles();
                postgres.cacheTableFiles();
                for (Pool pool : pools) {
                    measure(pool, operation);
                }
                measure(postgres, operation);
            }
        }
        for (int turn = 0; turn < size.turns(LATENCY_TURNS); turn++) {
            targets.cacheTableFiles();
            for (Pool pool : pools) {
                measureSmallClient(pool, 1, "updates", updates.requests(), saturation.connections());
            }
            for (Pool pool : pools) {
                measureSmallClient(pool, 0, "puts of 60 KB", largePuts, LARGE_ITEM_CONNECTIONS);
            }
        }
        return results.markdown();
    }

    /** A pool's turn is half as long as PostgreSQL's, whose new connections are slow at first. */
    private void measure(Pool pool, Operation operation) throws IOException {
        Load load = Load.closed(saturation.connections(), size.measured().dividedBy(2));
        for (int millis : operation.latencyMillis()) {
            pool.setLatency(millis);
            Measurement measured = pool.turns().measure(operation.requests(), load);
            results.add(operation.row(millis), pool.name(), measured.perSecond());
            results.add(operation.row(millis) + ": CPU µs each", pool.name(), measured.cpuMicrosPerRequest());
            results.add(
                    operation.row(millis) + ": errors",
                    pool.name(),
                    measured.result().refused());
        }
        pool.awaitIdle();
    }

    private void measureSmallClient(Pool pool, int millis, String neighbour, Workload requests, int connections)
            throws IOException {
        String row = "Small client's write p50 in ms, " + millis + " ms, ";
        pool.setLatency(millis);
        results.add(row + "alone", pool.name(), writeMedianMillis(pool));
        Load load = Load.closed(connections, size.steady().plus(size.steady().dividedBy(10)));
        CompletableFuture<Measurement> loading =
                Concurrently.start(() -> pool.turns().measure(requests, load));
        results.add(row + "beside " + neighbour, pool.name(), writeMedianMillis(pool));
        results.add(
                "The neighbour's " + neighbour + " per second",
                pool.name(),
                loading.join().perSecond());
        pool.awaitIdle();
    }

    private double writeMedianMillis(Pool pool) throws IOException {
        return new SmallClient(pool.managed()).measure(size.steady()).writes().getValueAtPercentile(50) / 1e3;
    }

    private void measure(PostgresCluster postgres, Operation operation) throws IOException {
        String name = "PostgreSQL " + postgres.version();
        String script = "\\set id random(1, " + table.keys().items() + ")\n" + operation.sql() + " WHERE id = :id;";
        for (int millis : operation.latencyMillis()) {
            postgres.disk().setLatency(Duration.ofMillis(millis));
            results.add(operation.row(millis), name, postgres.measure(script, saturation));
            postgres.awaitReplay();
        }
    }
}
