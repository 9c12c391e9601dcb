package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.kube.loop.ObjectKey;
import dev.tepui.e2e.process.Metrics;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks the operator with thousands of Tables in a pool of real members. Every tenth Table has an index, a stream,
 * a time to live and point-in-time recovery.
 */
final class ManyTables {
    private static final String NAMESPACE = "default";
    private static final int FEATURED_EVERY = 10;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String POOL_YAML = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {namespace: %s, name: %s}
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
              objectStore: {volumeClaim: {claimName: objects}}
            """;
    private static final String FEATURED_YAML = ControlPlane.TABLE_YAML + """
              globalSecondaryIndexes:
                - indexName: by-order
                  keySchema: [{attributeName: order, keyType: HASH}]
                  projection: {projectionType: ALL}
              streamSpecification: {streamEnabled: true, streamViewType: NEW_IMAGE}
              timeToLive: {attributeName: expires, enabled: true}
              continuousBackups: {pointInTimeRecoveryEnabled: true}
            """;

    private final LocalCluster cluster;
    private final Scale scale;
    private final Resources resources;
    private final Report report = new Report();
    private final List<ObjectKey> keys;

    ManyTables(LocalCluster cluster, Scale scale) {
        this.cluster = cluster;
        this.scale = scale;
        resources = new Resources(cluster.client());
        keys = IntStream.range(0, scale.tables())
                .mapToObj(i -> new ObjectKey(NAMESPACE, "table-" + i + (i % FEATURED_EVERY == 0 ? "-featured" : "")))
                .toList();
    }

    /** Returns the results as Markdown. */
    String run() {
        try (Load load = new Load();
                ResourceAwaiter tables =
                        new ResourceAwaiter(cluster.client(), Resources.API_VERSION, ControlPlane.TABLE);
                ResourceAwaiter pools =
                        new ResourceAwaiter(cluster.client(), Resources.API_VERSION, ControlPlane.POOL)) {
            resources.apply(pools, new ObjectKey(NAMESPACE, "default"), POOL_YAML);
            pools.await(ControlPlane.PATIENCE);
            OperatorCounters before = work();
            long start = System.nanoTime();
            load.atOnce(
                    keys,
                    key -> resources.apply(
                            tables,
                            key,
                            key.name().endsWith("featured") ? FEATURED_YAML : ControlPlane.TABLE_YAML,
                            start));
            report.addTimes(
                    "first Table applied → Ready",
                    tables.await(ControlPlane.PATIENCE),
                    work().since(before),
                    "longest < 300");

            Load.pause(scale.refresh());
            before = work();
            Load.pause(scale.refresh().multipliedBy(scale.refreshes()));
            report.addSteady(scale, work().since(before));
            restart();
            restartAfterChanges(load, tables);
        }
        return report.markdown();
    }

    /** The Tables must stay Ready, so the operator should write nothing. */
    private void restart() {
        cluster.killOperator();
        long start = System.nanoTime();
        cluster.startOperator();
        Histogram micros = new Histogram(3);
        OperatorCounters work = OperatorCounters.NONE;
        while (work.tables() < keys.size()) {
            if (System.nanoTime() - start > ControlPlane.PATIENCE.toNanos()) {
                throw new IllegalStateException("the operator has reconciled only " + work.tables() + " Tables");
            }
            Load.pause(POLL_INTERVAL);
            work = workIfListening().orElse(work);
            long reconciled = Math.min(work.tables(), keys.size()) - micros.getTotalCount();
            micros.recordValueWithCount((System.nanoTime() - start) / 1_000, reconciled);
        }
        report.addTimes("operator started → every Table reconciled", micros, work, "longest < 60");
    }

    private Optional<OperatorCounters> workIfListening() {
        try {
            return Optional.of(work());
        } catch (UncheckedIOException starting) {
            return Optional.empty();
        }
    }

    /** Changes every spec while the operator is stopped, so that it has work for each Table after the restart. */
    private void restartAfterChanges(Load load, ResourceAwaiter tables) {
        cluster.killOperator();
        Map<ObjectKey, Long> generations = new ConcurrentHashMap<>();
        load.atOnce(
                keys,
                key -> generations.put(key, resources.change(ControlPlane.TABLE, key, ControlPlane.TABLE_CHANGE)));
        long start = System.nanoTime();
        generations.forEach((key, generation) -> tables.expectReady(key, generation, start));
        cluster.startOperator();
        report.addTimes(
                "operator started → every changed Table Ready", tables.await(ControlPlane.PATIENCE), work(), "");
    }

    private OperatorCounters work() {
        Duration cpu = cluster.operatorPid()
                .flatMap(ProcessHandle::of)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
        return OperatorCounters.of(
                Metrics.parse(OperatorRun.scrape(cluster.operatorEndpoint().resolve("/q/metrics"))), cpu);
    }
}
