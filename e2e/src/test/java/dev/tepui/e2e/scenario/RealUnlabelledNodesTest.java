package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Creates a default pool from the chart's template, on a real Kubernetes whose nodes have no zone labels. CI does not
 * run it.
 */
class RealUnlabelledNodesTest {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String TEMPLATE = """
            {"encryption": {"secretRef": {"name": "keys"}},
             "tolerations": [{"key": "databases", "operator": "Exists"}]}""";

    @Slow
    @KubernetesTest
    void shouldSpreadThreeMembersOverTheNodes(RealCluster cluster) throws InterruptedException {
        Map<String, String> nodes = Stream.of("a", "b", "c")
                .collect(Collectors.toMap(
                        zone -> zone,
                        zone -> cluster.run("kubectl get nodes -o name -l " + ZONE + "=" + zone)
                                .strip()));
        cluster.run("kubectl label nodes --all " + ZONE + "-");
        try {
            cluster.run("helm upgrade tepui helm/tepui --namespace tepui-system --reuse-values --wait"
                    + " --set-json 'defaultPoolTemplate.spec=" + TEMPLATE + "'");
            String namespace = "unlabelled";
            createDespiteKills(cluster, namespace);
            assertHighlyAvailable(cluster, namespace);
            cluster.deleteNamespace(namespace);
        } finally {
            nodes.forEach((zone, node) -> cluster.run("kubectl label " + node + " " + ZONE + "=" + zone));
            cluster.run("helm rollback tepui --namespace tepui-system --wait");
        }
    }

    private static void createDespiteKills(RealCluster cluster, String namespace) {
        String kubectl = "kubectl --namespace " + namespace;
        cluster.run("kubectl create namespace " + namespace);
        Stream.of(Manifests.credentials("default"), Manifests.ENCRYPTION_KEYS, Manifests.table("orders"))
                .forEach(manifest -> cluster.apply(namespace, manifest));
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> cluster.process(namespace, "default-b-0").destroyForcibly());
        cluster.killOperator();
        cluster.run(kubectl + " wait table.tepui.dev/orders --timeout=3m --for=condition=Ready");
        cluster.run(kubectl + " wait storagepool/default --timeout=2m --for=condition=TLSReady");
        cluster.run(kubectl + " wait storagepool/default --timeout=2m --for=condition=EncryptedAtRest");
        assertThat(cluster.run(kubectl + " get pod default-b-0 -o jsonpath='{.spec.tolerations[*].key}'"))
                .contains("databases");
    }

    private static void assertHighlyAvailable(RealCluster cluster, String namespace) throws InterruptedException {
        String kubectl = "kubectl --namespace " + namespace;
        String awaitCondition = kubectl + " wait storagepool/default --timeout=2m --for=condition=HighlyAvailable";
        cluster.run(awaitCondition);
        assertThat(cluster.run(kubectl + " get pods -o jsonpath='{.items[*].spec.nodeName}'")
                        .split(" "))
                .hasSize(3)
                .doesNotHaveDuplicates();

        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(namespace));
                Ledger ledger = Ledger.paced(List.of(client), "orders")) {
            cluster.run("kubectl cordon --selector kubernetes.io/hostname");
            try {
                cluster.run(kubectl + " delete pod default-a-0");
                cluster.run(awaitCondition + "=False");
            } finally {
                cluster.run("kubectl uncordon --selector kubernetes.io/hostname");
            }
            cluster.run(awaitCondition);
            ledger.stop();
            ledger.assertNothingLost();
            ledger.assertNothingFailed();
        }
    }
}
