package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A pool that starts with one member gets another StorageClass, and then three zones. */
@SystemTest
class MemberChangesTest {
    private static final String POOL = "changing";
    private static final String TABLE = "in-changing";
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @ClusterTest
    void shouldServeWhileItsVolumeAndItsZonesChange(TestCluster cluster) throws InterruptedException {
        cluster.apply(Manifests.credentials(POOL));
        cluster.apply("""
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: changing, namespace: shop}
                spec: {zones: [{name: a}], replicationGroups: 2}
                """);
        cluster.apply("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: fast}
                provisioner: tepui.dev/local
                """);
        GenericKubernetesResource pool = cluster.pool(POOL);
        cluster.awaitReady(pool);
        try (DynamoDbClient client =
                DynamoDbClients.withSdkDefaults(cluster.cluster().endpoint(TestCluster.NAMESPACE, POOL))) {
            // The Service and the access key can follow the pool's condition.
            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(client::listTables);
            TestCluster.createTable(client, TABLE);
            client.waiter().waitUntilTableExists(request -> request.tableName(TABLE), DynamoDbClients::pollQuickly);
            try (Ledger ledger = Ledger.paced(List.of(client), TABLE)) {
                ledger.awaitMore(100);

                cluster.patch(pool, "{\"spec\":{\"storage\":{\"storageClassName\":\"fast\"}}}");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(membership(cluster))
                                .containsEntry("storageClassName", "fast")
                                .doesNotContainKey("message"));
                assertThat(cluster.members(POOL)).hasSize(1);

                cluster.patch(pool, "{\"spec\":{\"zones\":[{\"name\":\"a\"},{\"name\":\"b\"},{\"name\":\"c\"}]}}");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(cluster.condition(POOL, "HighlyAvailable"))
                                .as("%s", membership(cluster))
                                .isEqualTo("True"));

                ledger.awaitMore(100);
                ledger.stop();
                ledger.assertNothingFailed();
                ledger.assertNothingLost();
            }
        } finally {
            cluster.delete(TABLE);
            cluster.remove(pool);
        }
    }

    private static Map<String, Object> membership(TestCluster cluster) {
        return cluster.pool(POOL).get("status", "membership");
    }
}
