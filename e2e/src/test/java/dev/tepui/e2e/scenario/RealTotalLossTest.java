package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The total loss drill on real Kubernetes, with the default archive interval and the commands of the manual. */
class RealTotalLossTest {
    private static final Map<String, AttributeValue> NEW_ITEM = Map.of("pk", AttributeValue.fromS("after the loss"));

    @Slow
    @KubernetesTest
    void shouldRecoverByTheManual(RealCluster cluster) throws IOException, InterruptedException {
        RealDeployment shop = new RealDeployment(cluster, "total-loss");
        TotalLossDrill drill = new TotalLossDrill();

        try (DynamoDbClient client = shop.deploy()) {
            drill.prepare(client);
            drill.writeAndLose(client, shop::lose);
        }
        try (DynamoDbClient client = shop.deploy()) {
            drill.assertOrdersRecovered(client);
            drill.assertTablesWithoutManifestRecovered(client);
        }

        shop.delete();
    }

    @Slow
    @KubernetesTest
    @Timeout(value = 12, unit = TimeUnit.MINUTES)
    void shouldRestoreTablesThatWereAppliedBeforeTheirPool(RealCluster cluster, @TempDir Path scratch)
            throws IOException, InterruptedException {
        RealDeployment shop = new RealDeployment(cluster, "late-pool");
        RealPool pool = new RealPool(cluster, shop.namespace());
        TotalLossDrill drill = new TotalLossDrill();
        try (DynamoDbClient client = shop.deploy()) {
            drill.prepare(client);
            drill.writeAndLose(client, shop::lose);
        }

        try (DynamoDbClient client = shop.deploy(() -> applyTablesAndWriteToCarts(pool))) {
            pool.kubectl("wait --for=jsonpath='{.status.restoreSummary}' --timeout=230s table.tepui.dev/orders");
            drill.assertOrdersRecovered(client);
            assertThat(pool.kubectl("get table.tepui.dev/carts -o jsonpath='{.status.conditions[*].reason}'"))
                    .contains("WrittenBeforeRecovery");
            assertThat(pool.plugin(scratch).run("status").text()).contains("WrittenBeforeRecovery");
            assertThat(client.scan(request -> request.tableName("carts")).items())
                    .containsExactly(NEW_ITEM);

            pool.kubectl("annotate table.tepui.dev/carts tepui.dev/recovery-policy=Skip");
            await().atMost(RealPool.PATIENCE)
                    .until(
                            () -> pool.all("storagepools,tables.tepui.dev", "status.conditions[*].type"),
                            types -> !types.contains("TablesRecovered"));
        }
        shop.delete();
    }

    private static void applyTablesAndWriteToCarts(RealPool pool) {
        String orders = Manifests.table("orders") + "  deletionProtectionEnabled: true\n";
        pool.cluster()
                .apply(
                        pool.namespace(),
                        String.join("---\n", Manifests.credentials("default"), orders, Manifests.table("carts")));
        pool.kubectl("wait --for=condition=Ready --timeout=180s tables.tepui.dev --all");
        try (DynamoDbClient client =
                DynamoDbClients.withSdkDefaults(pool.cluster().endpoint(pool.namespace()))) {
            client.putItem(request -> request.tableName("carts").item(NEW_ITEM));
        }
    }
}
