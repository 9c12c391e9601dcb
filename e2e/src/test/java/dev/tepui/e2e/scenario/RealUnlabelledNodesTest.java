package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.Slow;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Creates a default pool on a real Kubernetes whose nodes have no zone labels. CI does not run it. */
class RealUnlabelledNodesTest {
    private static final String ZONE = "topology.kubernetes.io/zone";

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
            String namespace = cluster.newPool("unlabelled");
            assertHighlyAvailable(cluster, namespace);
            cluster.deleteNamespace(namespace);
        } finally {
            nodes.forEach((zone, node) -> cluster.run("kubectl label " + node + " " + ZONE + "=" + zone));
        }
    }

    private static void assertHighlyAvailable(RealCluster cluster, String namespace) throws InterruptedException {
        String kubectl = "kubectl --namespace " + namespace;
        String awaitCondition = kubectl + " wait storagepool/default --timeout=2m --for=condition=HighlyAvailable";
        cluster.run(awaitCondition);
        assertThat(cluster.run(kubectl + " get pods -o jsonpath='{.items[*].spec.nodeName}'")
                        .split(" "))
                .hasSize(3)
                .doesNotHaveDuplicates();

        try (DynamoDbClient client = cluster.dynamoDb(namespace);
                Ledger ledger = new Ledger(client, "orders")) {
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
        }
    }
}
