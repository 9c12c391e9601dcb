package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests pool autoscaling with real writes, against the CPU limit that a real kubelet enforces. */
class RealAutoscalingTest {
    private static final String SETTINGS = """
            {"spec": {"autoscaling": {"minCells": 1, "maxCells": 2},
              "resources": {"requests": {"cpu": "100m", "memory": "1Gi"},
                "limits": {"cpu": "300m", "memory": "1Gi"}}}}""";

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldAddACellWhileWritesExhaustTheCpuLimit(RealCluster cluster) throws InterruptedException {
        String namespace = cluster.newPool("autoscaling");
        String pool = " storagepool default --namespace " + namespace;
        cluster.run("kubectl patch" + pool + " --type=merge -p '" + SETTINGS + "'");
        try (DynamoDbClient client = cluster.dynamoDb(namespace);
                Ledger ledger = new Ledger(client, "orders")) {
            String cpu = "{.status.autoscaling.signals[?(@.name==\"CPU\")]}";
            awaitStatus(cluster, pool, cpu, "\"aboveSince\"", "\"currentPercent\"", "\"scaleOutAbovePercent\":70");
            awaitStatus(cluster, pool, "{.status.zones[*].readyMembers}", "2 2 2");
            // The volumes share the machine's disk, whose usage can be above its threshold too.
            assertThat(cluster.run("kubectl get events --field-selector reason=ScaledOut --namespace " + namespace))
                    .contains("of its CPU");
            ledger.stop();
            ledger.assertNothingLost();
        }
        cluster.deleteNamespace(namespace);
    }

    private static void awaitStatus(RealCluster cluster, String pool, String path, String... expected) {
        await().atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(cluster.run("kubectl get" + pool + " -o jsonpath='" + path + "'"))
                        .contains(expected));
    }
}
