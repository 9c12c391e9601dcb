package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Two of three nodes lose power on real Kubernetes, and one of them runs the operator. */
class RealOperatorLossTest {
    private static final String STALE = "The operator does not respond, so the pool's status is stale.";
    private static final String PAGE = "docs/quorum-loss.md";

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldReportTheStaleStatusAndRecoverByTheManual(RealCluster cluster) throws IOException, InterruptedException {
        String namespace = cluster.newPool("operator-loss");
        Path scratch = Files.createDirectories(ProjectFiles.find().root().resolve("e2e/target/" + namespace));
        KubectlPlugin plugin = new KubectlPlugin(cluster, namespace, scratch);
        String operatorZone = cluster.run("kubectl get pods --namespace tepui-system"
                        + " --selector app.kubernetes.io/component=operator -o jsonpath='{.items[0].spec.nodeName}'")
                .replace("node-", "");
        List<String> lost = List.of(operatorZone, operatorZone.equals("a") ? "b" : "a");
        String nodes = "node-" + String.join(" node-", lost);
        try (DynamoDbClient client = cluster.dynamoDb(namespace);
                Ledger ledger = new Ledger(client, "orders")) {
            ledger.awaitMore(100);
            ledger.stop();
            plugin.run("status").ok().shows("Serving");

            lost.forEach(cluster::cutPower);
            try {
                plugin.run("status").failed().shows(STALE, "quorum-loss.md#bring-the-operator-back");
                plugin.run("recover --dry-run").failed().shows(STALE);

                ManualCommands.of(PAGE, "Bring the operator back")
                        .forEach(command -> cluster.run("LOST_NODES='" + nodes + "'\n" + command));

                await("the plugin reports the loss")
                        .atMost(Duration.ofMinutes(2))
                        .untilAsserted(() -> plugin.run("recover --dry-run").shows("may LOSE the writes"));
                plugin.type("stopped\ndefault", "recover").ok().shows("The pool accepts writes again.");
            } finally {
                lost.forEach(cluster::boot);
                cluster.run("kubectl uncordon " + nodes);
            }
            cluster.awaitAllMembersReady(namespace);
            ledger.assertNothingLost();
        }
        cluster.deleteNamespace(namespace);
    }
}
