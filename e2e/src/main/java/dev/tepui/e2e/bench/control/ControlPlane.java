package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.kube.loop.ObjectKey;
import dev.tepui.e2e.pool.FakePool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks the operator with many resources. The scenarios are: Tables in one pool, applied at once, deleted, and
 * applied at a steady rate; pools in separate namespaces, applied at once; the steady state; a restart after every
 * resource has changed; and the effect of a hanging pool on other pools.
 */
final class ControlPlane {
    static final String TABLE = "Table";
    static final String POOL = "StoragePool";

    static final String TABLE_YAML = """
            apiVersion: tepui.dev/v1alpha1
            kind: Table
            metadata:
              namespace: %1$s
              name: %2$s
            spec:
              tableName: %2$s
              billingMode: PAY_PER_REQUEST
              attributeDefinitions:
                - attributeName: customer
                  attributeType: S
                - attributeName: order
                  attributeType: S
              keySchema:
                - attributeName: customer
                  keyType: HASH
                - attributeName: order
                  keyType: RANGE
            """;

    private static final String POOL_YAML = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata:
              namespace: %s
              name: %s
            spec:
              zones:
                - name: a
                - name: b
                - name: c
            """;

    /** Spec changes that restart no member. */
    static final String TABLE_CHANGE = "{\"spec\":{\"deletionProtectionEnabled\":true}}";

    private static final String POOL_CHANGE = "{\"spec\":{\"timeToLive\":{\"sweepRate\":777}}}";

    static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String READY_TARGET = "p99 < 10";

    private final Resources resources;
    private final OperatorRun operator;
    private final FakePool poolOfTables;
    private final Scale scale;
    private final Report report = new Report();
    private final List<ObjectKey> tableKeys;
    private final List<ObjectKey> poolKeys;

    ControlPlane(FakeCluster cluster, Scale scale) {
        this.resources = new Resources(cluster.client());
        this.operator = cluster.operator();
        this.poolOfTables = cluster.poolOfTables();
        this.scale = scale;
        this.tableKeys = IntStream.range(0, scale.tables())
                .mapToObj(i -> new ObjectKey(FakeCluster.TABLES, "table-" + i))
                .toList();
        this.poolKeys =
                cluster.poolNamespaces().stream().map(ControlPlane::pool).toList();
    }

    /** The results as Markdown. */
    String run() {
        try (Load load = new Load();
                ResourceAwaiter tables = new ResourceAwaiter(resources.client(), Resources.API_VERSION, TABLE);
                ResourceAwaiter pools = new ResourceAwaiter(resources.client(), Resources.API_VERSION, POOL)) {
            resources.apply(pools, pool(FakeCluster.TABLES), POOL_YAML);
            pools.await(PATIENCE);
            addMemory("one pool");
            measure(
                    "Tables applied at once → Ready",
                    READY_TARGET,
                    tables,
                    () -> load.atOnce(tableKeys, key -> resources.apply(tables, key, TABLE_YAML)));
            measure(
                    "Tables deleted at once → removed",
                    "",
                    tables,
                    () -> load.atOnce(tableKeys, key -> resources.delete(tables, key)));
            String steadily = "Tables applied, " + scale.tablesPerSecond() + " per second → Ready";
            measure(
                    steadily,
                    READY_TARGET,
                    tables,
                    () -> load.paced(
                            tableKeys, scale.tablesPerSecond(), key -> resources.apply(tables, key, TABLE_YAML)));
            int most = poolKeys.size() - scale.later();
            measure(
                    "StoragePools applied at once → Ready",
                    READY_TARGET,
                    pools,
                    () -> load.atOnce(poolKeys.subList(0, most), key -> resources.apply(pools, key, POOL_YAML)));
            measure(
                    "further StoragePools applied, " + Scale.LATER_PER_SECOND + " per second → Ready",
                    READY_TARGET,
                    pools,
                    () -> load.paced(
                            poolKeys.subList(most, poolKeys.size()),
                            Scale.LATER_PER_SECOND,
                            key -> resources.apply(pools, key, POOL_YAML)));
            awaitQuiet();
            addMemory("all Tables and pools");
            OperatorCounters before = operator.work();
            Load.pause(scale.refresh().multipliedBy(scale.refreshes()));
            report.addSteady(scale, operator.work().since(before));
            restart(load, tables, pools);
            addMemory("after the restart");
            measureWithHangingPool(load, tables);
        }
        return report.markdown();
    }

    private void measure(String what, String target, ResourceAwaiter awaited, Runnable requests) {
        OperatorCounters before = operator.work();
        requests.run();
        Histogram times = awaited.await(PATIENCE);
        report.addTimes(what, times, operator.work().since(before), target);
    }

    /** Changes every spec while the operator is stopped, so that it has work for each resource after the restart. */
    private void restart(Load load, ResourceAwaiter tables, ResourceAwaiter pools) {
        operator.stop();
        List<ObjectKey> allPools = new ArrayList<>(poolKeys);
        allPools.add(pool(FakeCluster.TABLES));
        Map<ObjectKey, Long> tableGenerations = new ConcurrentHashMap<>();
        Map<ObjectKey, Long> poolGenerations = new ConcurrentHashMap<>();
        load.atOnce(tableKeys, key -> tableGenerations.put(key, resources.change(TABLE, key, TABLE_CHANGE)));
        load.atOnce(allPools, key -> poolGenerations.put(key, resources.change(POOL, key, POOL_CHANGE)));
        long start = System.nanoTime();
        tableGenerations.forEach((key, generation) -> tables.expectReady(key, generation, start));
        poolGenerations.forEach((key, generation) -> pools.expectReady(key, generation, start));
        operator.start();
        Histogram times = tables.await(PATIENCE);
        times.add(pools.await(PATIENCE));
        report.addTimes("operator started → every changed resource Ready", times, operator.work(), "longest < 60");
    }

    /** A hanging pool must not affect resources of other pools. */
    private void measureWithHangingPool(Load load, ResourceAwaiter tables) {
        List<ObjectKey> others = poolKeys.stream()
                .map(pool -> new ObjectKey(pool.namespace(), "table"))
                .toList();
        poolOfTables.hang();
        Load.pause(scale.refresh());
        measure(
                "one Table per other pool applied while the largest pool hangs → Ready",
                READY_TARGET,
                tables,
                () -> load.atOnce(others, key -> resources.apply(tables, key, TABLE_YAML)));
        poolOfTables.resume();
    }

    private static ObjectKey pool(String namespace) {
        return new ObjectKey(namespace, "default");
    }

    private void addMemory(String when) {
        report.addMemory(when, operator.heapBytes(), operator.residentBytes());
    }

    /** Waits until the operator has written nothing for one refresh interval. */
    private void awaitQuiet() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        long writes = -1;
        for (long now = operator.work().writes();
                now != writes;
                now = operator.work().writes()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "the operator is still writing to the Kubernetes API after " + PATIENCE);
            }
            writes = now;
            Load.pause(scale.refresh());
        }
    }
}
