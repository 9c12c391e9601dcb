package dev.tepui.e2e.scenario;

import java.util.function.ToLongFunction;
import java.util.ArrayList;
import java.util.List;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.Slow;
import dev.tepui.e2e.client.DynamoDbClients;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests that a pool follows a load that rises to three times what one cell serves, and falls again. Each member has a
 * small CPU limit, so that twelve fit on two cores. The latencies of each phase are printed, but not asserted.
 */
class RealLoadFollowingTest {
    /** At this limit, the optimizing compiler would use all CPU time for longer than the test runs. */
    private static final String SMALL_MEMBERS = """
            {"spec": {"resources": {"requests": {"cpu": "50m", "memory": "1Gi"},
                "limits": {"cpu": "130m", "memory": "1Gi"}},
              "podTemplate": {"spec": {"containers": [{"name": "storage-node",
                "env": [{"name": "JDK_JAVA_OPTIONS", "value": "-XX:TieredStopAtLevel=1"}]}]}}}}""";

    private static final String AUTOSCALING = "{\"spec\": {\"autoscaling\": {\"minCells\": 1, \"maxCells\": 4}}}";
    private static final String TABLE = "sessions";
    private static final Duration SLICE = Duration.ofMinutes(1);

    /** A pool scales in after half an hour. */
    private static final Duration PATIENCE = Duration.ofMinutes(40);

    /** A share of one cell's highest rate. Without batching, half of that rate already takes all its CPU time. */
    private static final double LOW_LOAD = 0.1;

    private final List<MixedLoad> loads = new ArrayList<>();
    private RealCluster cluster;
    private String pool;

    @Slow
    @KubernetesTest
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void shouldGrowAndShrinkWithTheLoad(RealCluster kubernetes) throws InterruptedException {
        cluster = kubernetes;
        String namespace = cluster.newPool("load");
        pool = " storagepool default --namespace " + namespace;
        cluster.apply(namespace, Manifests.tableWithIndexAlone(TABLE));
        try (DynamoDbClient client = DynamoDbClients.pooling(cluster.endpoint(namespace));
                Ledger ledger = new Ledger(client, "orders")) {
            ledger.awaitMore(1_000);
            ledger.stop();
            cluster.run("kubectl patch" + pool + " --type=merge -p '" + SMALL_MEMBERS + "'");
            awaitThat("the members have restarted", this::isSettled);
            try (Counters counters = new Counters(client, "orders", Duration.ofSeconds(1))) {
                varyLoad(client, new Phases(counters::latencies));
                counters.stop();
                ItemWitness items = new ItemWitness(client, "orders", counters);
                items.poll();
                items.assertRight();
                ledger.assertNothingLost();
                assertThat(counters.failures()).allMatch(MixedLoad::isThrottling);
            } finally {
                loads.forEach(MixedLoad::close);
            }
        }
        loads.forEach(MixedLoad::assertNoAnomalies);
        assertThat(total(MixedLoad::failures)).as("calls that failed").isZero();
        cluster.deleteNamespace(namespace);
    }

    private void varyLoad(DynamoDbClient client, Phases phases) {
        MixedLoad load = new MixedLoad(client, client, TABLE);
        loads.add(load);
        double oneCell = rateAfterWarmUp();
        load.limitTo(LOW_LOAD * oneCell);
        rate();
        phases.begin();
        rate();
        phases.end("one cell at the low load");

        cluster.run("kubectl patch" + pool + " --type=merge -p '" + AUTOSCALING + "'");
        List<MixedLoad> more = List.of(new MixedLoad(client, client, TABLE), new MixedLoad(client, client, TABLE));
        loads.addAll(more);
        loads.forEach(each -> each.limitTo(oneCell));
        awaitThat("the pool serves the load", () -> rate() > 0.9 * 3 * oneCell && isSettled());
        phases.end("the pool grows");
        int peak = cells();
        rate();
        phases.end(peak + " cells at the full load");

        more.forEach(MixedLoad::close);
        load.limitTo(LOW_LOAD * oneCell);
        rate();
        phases.begin();
        awaitThat("the pool scales in", () -> cells() < peak);
        phases.end(peak + " cells at the low load");
        awaitThat("the groups have moved", this::isSettled);
        phases.end("groups move and members stop");
        System.out.println(phases);
    }

    /** Members with so little CPU time need minutes to compile their code. */
    private double rateAfterWarmUp() {
        double best = 0;
        for (double rate = rate(); rate > 1.1 * best; rate = rate()) {
            best = rate;
        }
        return best;
    }

    /** Returns the successful calls per second during the next slice. */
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
