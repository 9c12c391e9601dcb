package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;

/** Deletes the CRDs on real Kubernetes, and recovers with the commands of the manual. */
class RealDeletedCrdsTest {
    private static final String BACKUP = """
            apiVersion: tepui.dev/v1alpha1
            kind: Backup
            metadata: {name: nightly}
            spec: {tableName: orders, backupName: nightly}
            """;

    @Slow
    @KubernetesTest
    void shouldKeepTablesAndBackups(RealCluster cluster) throws IOException, InterruptedException {
        RealDeployment shop = new RealDeployment(cluster, "deleted-crds");
        String kubectl = "kubectl --namespace " + shop.namespace() + " ";
        TotalLossDrill drill = new TotalLossDrill();
        String backupArn;
        try (DynamoDbClient client = shop.deploy()) {
            drill.prepare(client);
            Files.writeString(shop.manifests().resolve("backup.yaml"), BACKUP);
            cluster.run(kubectl + "apply -f " + shop.manifests());
            cluster.run(kubectl + "wait --for=condition=Ready --timeout=180s backups.tepui.dev/nightly");
            backupArn = cluster.run(
                    kubectl + "get backups.tepui.dev/nightly -o jsonpath='{.status.ackResourceMetadata.arn}'");

            drill.writeAndLose(client, () -> cluster.run("kubectl delete -f helm/tepui/crds"));
        }
        await("the members have stopped")
                .atMost(TotalLossDrill.PATIENCE)
                .until(() -> cluster.run(kubectl + "get pods -o name"), String::isEmpty);

        ManualCommands.of("docs/pools.md", "Recovery of deleted CRDs").forEach(shop::run);

        try (DynamoDbClient client = cluster.dynamoDb(shop.namespace())) {
            drill.assertOrdersRecovered(client);
            drill.assertTablesWithoutManifestRecovered(client);
            assertThat(client.listBackups().backupSummaries())
                    .filteredOn(backup -> backup.backupArn().equals(backupArn))
                    .extracting(BackupSummary::backupStatus)
                    .containsExactly(BackupStatus.AVAILABLE);
        }
        String deletion = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        shop.delete();

        assertThat(cluster.run("kubectl logs --namespace tepui-system --tail=-1 --since-time=" + deletion
                        + " --selector app.kubernetes.io/component=operator"))
                .as("the operator's log while the namespace is deleted")
                .doesNotContain("Exception");
    }
}
