package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.time.Duration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests maintenance operations on real kubelets, including operations that fail. */
class RealMaintenanceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(150);
    private static final String IMAGE = "tepui/storage-node:does-not-exist";

    /** The rollout stops at the first member. The others keep running unchanged, even after one of them has stalled. */
    @Slow
    @KubernetesTest
    void shouldNotRollOutAnImageThatDoesNotExist(RealCluster cluster) throws InterruptedException {
        String namespace = cluster.newPool("image");
        String pool = " storagepool default --namespace " + namespace;
        try (DynamoDbClient client = cluster.dynamoDb(namespace);
                Ledger ledger = new Ledger(client, "orders")) {
            cluster.run("kubectl patch" + pool + " --type=merge -p '{\"spec\":{\"image\":\"" + IMAGE
                    + "\",\"imagePullPolicy\":\"Never\"}}'");
            awaitThat(() -> assertThat(ready(cluster, pool)).contains("default-a-0 cannot pull the image " + IMAGE));

            long process = cluster.process(namespace, "default-c-0").pid();
            cluster.run("kill -STOP " + process);
            try {
                cluster.run("kubectl wait pod default-c-0 --for=condition=Ready=false --timeout=120s --namespace "
                        + namespace);
                awaitThat(() ->
                        assertThat(ready(cluster, pool)).startsWith("False").contains(IMAGE));
                requestReconcile(cluster, pool);
                requestReconcile(cluster, pool);
            } finally {
                cluster.run("kill -CONT " + process);
            }

            ledger.awaitMore(100);
            assertThat(cluster.run("kubectl get pod default-c-0 -o jsonpath='{.spec.containers[0].image}' --namespace "
                            + namespace))
                    .isNotEqualTo(IMAGE);
            cluster.run(
                    "kubectl patch" + pool + " --type=merge -p '{\"spec\":{\"image\":null,\"imagePullPolicy\":null}}'");
            cluster.awaitAllMembersReady(namespace);
            ledger.stop();
            ledger.assertNothingLost();
        }
        cluster.deleteNamespace(namespace);
    }

    /** Neither of the two members on the zone's only node can restart before the drain has ended. */
    @Slow
    @KubernetesTest
    void shouldServeWhileTheNodeOfTwoMembersIsDrained(RealCluster cluster) throws InterruptedException {
        String namespace = cluster.newPool("drain");
        String pool = " storagepool default --namespace " + namespace;
        cluster.run("kubectl scale --replicas=2" + pool);
        awaitTwoCells(cluster, pool);
        try (DynamoDbClient client = cluster.dynamoDb(namespace);
                Ledger ledger = new Ledger(client, "orders")) {
            cluster.run("kubectl drain node-b --ignore-daemonsets --delete-emptydir-data --timeout=180s"
                    + " --pod-selector=tepui.dev/pool");

            ledger.awaitMore(100);
            cluster.run("kubectl uncordon node-b");
            awaitTwoCells(cluster, pool);
            ledger.stop();
            ledger.assertNothingLost();
        } finally {
            cluster.run("kubectl uncordon node-b");
        }
        cluster.deleteNamespace(namespace);
    }

    /** Also waits until all groups are placed, because the disruption budget allows no further eviction until then. */
    private static void awaitTwoCells(RealCluster cluster, String pool) {
        awaitThat(() -> assertThat(cluster.run("kubectl get" + pool
                        + " -o jsonpath='{.status.zones[*].readyMembers}"
                        + "{.status.conditions[?(@.type==\"Reconciling\")].message}'"))
                .isEqualTo("2 2 2"));
    }

    /** The status and message of the pool's Ready condition. */
    private static String ready(RealCluster cluster, String pool) {
        return cluster.run("kubectl get" + pool
                + " -o jsonpath='{range .status.conditions[?(@.type==\"Ready\")]}{.status} {.message}{end}'");
    }

    /** Makes the operator reconcile the pool again. */
    private static void requestReconcile(RealCluster cluster, String pool) {
        String now = Long.toString(System.nanoTime());
        cluster.run("kubectl annotate --overwrite" + pool + " tepui.dev/reconcile-requested-at=" + now);
        cluster.run(
                "kubectl wait" + pool + " --for=jsonpath='{.status.lastHandledReconcileAt}'=" + now + " --timeout=60s");
    }

    private static void awaitThat(Runnable assertion) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion::run);
    }
}
