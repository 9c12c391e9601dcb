package dev.tepui.e2e.scenario;

import dev.tepui.e2e.Slow;
import java.io.IOException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The total loss drill on real Kubernetes, with the default archive interval and the commands of the manual. */
class RealTotalLossTest {
    @Slow
    @KubernetesTest
    void shouldRecoverByTheManual(RealCluster cluster) throws IOException, InterruptedException {
        RealDeployment shop = new RealDeployment(cluster, "total-loss");
        TotalLossDrill drill = new TotalLossDrill();

        try (DynamoDbClient client = shop.deploy()) {
            drill.prepare(client);
            drill.writeAndLose(client, () -> cluster.deleteNamespace(shop.namespace()));
        }
        try (DynamoDbClient client = shop.deploy()) {
            drill.assertOrdersRecovered(client);
            drill.assertTablesWithoutManifestRecovered(client);
        }

        shop.delete();
    }
}
