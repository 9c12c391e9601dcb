package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests that a pool follows a load that rises to three times what one cell serves, and falls again. Each member has a
 * small CPU limit, so that nine fit on two cores beside Kubernetes and the clients. Rates and latencies are printed,
 * but not asserted.
 */
class RealLoadFollowingTest {
    /** At this limit, the optimizing compiler would use all CPU time for longer than the test runs. */
    private static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
              authentication: Required
              storage: {storageClassName: memory}
              resources:
                requests: {cpu: 50m, memory: 1Gi}
                limits: {cpu: 150m, memory: 1Gi}
              podTemplate:
                spec:
                  containers:
                  - name: storage-node
                    env: [{name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1"}]
            """;

    private static final int LOAD_FACTOR = 3;
    private static final int CELLS_MAX = 3;
    private static final String AUTOSCALING =
            "{\"spec\": {\"autoscaling\": {\"minCells\": 1, \"maxCells\": " + CELLS_MAX + "}}}";

    /** An idle member uses a quarter of the small limit, which is too close to the threshold for scaling in. */
    private static final String WHOLE_CORE = "{\"spec\": {\"resources\": {\"limits\": {\"cpu\": \"1\"}}}}";

    private static final String TABLE = "sessions";
    private static final Duration SLICE = Duration.ofMinutes(1);

    /** A pool scales in after half an hour. */
    private static final Duration PATIENCE = Duration.ofMinutes(40);

    private final List<MixedLoad> loads = new ArrayList<>();
    private final List<DynamoDbClient> loadClients = new ArrayList<>();
    private RealCluster cluster;
    private URI endpoint;
    private String pool;

    @Slow
    @KubernetesTest
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void shouldGrowAndShrinkWithTheLoad(RealCluster kubernetes) throws InterruptedException {
        cluster = kubernetes;
        String namespace = cluster.newPool("load", POOL);
        pool = " storagepool default --namespace " + namespace;
        cluster.apply(namespace, Manifests.tableWithIndexAlone(TABLE));
        endpoint = cluster.endpoint(namespace);
        try (DynamoDbClient client = DynamoDbClients.pooling(endpoint);
                Ledger ledger = new Ledger(client, "orders")) {
            ledger.awaitMore(1_000);
            ledger.stop();
            try (Counters counters = new Counters(client, "orders", Duration.ofSeconds(1))) {
                raiseLoad(new Phases(counters::latencies));
                awaitScaleIn(new Phases(counters::latencies));
                counters.stop();
                ItemWitness items = new ItemWitness(client, "orders", counters);
                items.poll();
                items.assertRight();
                ledger.assertNothingLost();
                assertThat(counters.failures()).allMatch(MixedLoad::isThrottling);
                loads.forEach(MixedLoad::assertNoAnomalies);
                loads.forEach(MixedLoad::assertNoFailures);
            } finally {
                loads.forEach(MixedLoad::close);
                loadClients.forEach(DynamoDbClient::close);
            }
        }
        cluster.deleteNamespace(namespace);
    }

    /** The counters alone are the low load. */
    private void raiseLoad(Phases phases) {
        startLoad();
        double oneCell = rateAfterWarmUp();
        stopLoad(phases);
        rate();
        phases.end("one cell at the low load");

        cluster.run("kubectl patch" + pool + " --type=merge -p '" + AUTOSCALING + "'");
        for (int copy = 0; copy < LOAD_FACTOR; copy++) {
            startLoad().limitTo(oneCell);
        }
        awaitThat("the pool has grown", () -> {
            rate();
            return cells() == CELLS_MAX && isSettled();
        });
        rateAfterWarmUp();
        phases.end("the pool grows");
        rate();
        phases.end(CELLS_MAX + " cells at the full load");
        System.out.println(phases);
    }

    private void awaitScaleIn(Phases phases) {
        stopLoad(phases);
        cluster.run("kubectl patch" + pool + " --type=merge -p '" + WHOLE_CORE + "'");
        awaitThat("the members have restarted", this::isSettled);
        phases.begin();
        awaitThat("the pool scales in", () -> cells() < CELLS_MAX);
        phases.end(CELLS_MAX + " cells with whole cores at the low load");
        awaitThat("the groups have moved", this::isSettled);
        phases.end("groups move and members stop");
        System.out.println(phases);
    }

    /** Each load stands for one instance of an application, and so has its own client and retry quota. */
    private MixedLoad startLoad() {
        DynamoDbClient client = DynamoDbClients.pooling(endpoint);
        loadClients.add(client);
        loads.add(new MixedLoad(client, client, TABLE));
        return loads.getLast();
    }

    /** Begins the next phase when the pool has worked off its backlog. */
    private void stopLoad(Phases phases) {
        loads.forEach(MixedLoad::close);
        rate();
        phases.begin();
    }

    /** Members with so little CPU time need minutes to compile their code. */
    private double rateAfterWarmUp() {
        double best = 0;
        for (double rate = rate(); rate > 1.1 * best; rate = rate()) {
            best = rate;
        }
        return best;
    }

    /** Awaits the next slice, and prints and returns its successful calls per second. */
    private double rate() {
        long before = total(MixedLoad::successes);
        await().pollDelay(SLICE).atMost(PATIENCE).until(() -> true);
        double rate = (total(MixedLoad::successes) - before) / (double) SLICE.toSeconds();
        System.out.printf(
                "cells %d: %.0f calls/s, %d throttled and %d failed so far%n",
                cells(), rate, total(MixedLoad::throttled), total(MixedLoad::failures));
        return rate;
    }

    private long total(ToLongFunction<MixedLoad> counter) {
        return loads.stream().mapToLong(counter).sum();
    }

    private int cells() {
        return Integer.parseInt(field("{.spec.cells}"));
    }

    private boolean isSettled() {
        String[] generations =
                field("{.metadata.generation} {.status.observedGeneration}").split(" ", -1);
        return generations[0].equals(generations[1])
                && field("{.status.conditions[?(@.type==\"Reconciling\")].status}")
                        .isEmpty();
    }

    private String field(String path) {
        return cluster.run("kubectl get" + pool + " -o jsonpath='" + path + "'");
    }

    private static void awaitThat(String description, Callable<Boolean> condition) {
        await(description).atMost(PATIENCE).pollInterval(Duration.ofSeconds(5)).until(condition);
    }
}
