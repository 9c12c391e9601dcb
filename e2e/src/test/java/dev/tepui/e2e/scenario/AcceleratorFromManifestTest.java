package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.client.DaxClients;
import dev.tepui.testing.Slow;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Tests enabling DAX on a running pool while its other clients continue to work. */
class AcceleratorFromManifestTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int PORT = 8111;

    @Slow
    @ClusterTest
    @Timeout(900)
    void shouldServeDaxClientsWhenThePoolSpecifiesItsUrl(TestCluster cluster) throws Exception {
        try (WatchedTable watch = new WatchedTable(cluster, "accelerated")) {
            watch.awaitMoreWrites();
            cluster.patchPool("{\"spec\":{\"accelerator\":{\"enabled\":true}}}");
            watch.awaitThat("the pool reports its URL", PATIENCE, () -> url(cluster) != null);
            assertThat(url(cluster)).isEqualTo("dax://default.shop.svc.cluster.local:" + PORT);

            Map<String, AttributeValue> item = Map.of("pk", AttributeValue.fromS(cluster.uniqueName("dax")));
            // The local cluster's DNS names resolve only in its pods.
            URI service = URI.create("dax://" + cluster.endpoint().getHost() + ":" + PORT);
            try (DynamoDbClient client = DaxClients.of(service);
                    DynamoDbClient ordinary = cluster.dynamoDb()) {
                client.putItem(put -> put.tableName(TestCluster.FIRST_TABLE).item(item));
                assertThat(ordinary.getItem(get ->
                                        get.tableName(TestCluster.FIRST_TABLE).key(item))
                                .item())
                        .isEqualTo(item);
            }

            cluster.patchPool("{\"spec\":{\"accelerator\":null}}");
            watch.awaitThat("the pool reports no URL", PATIENCE, () -> url(cluster) == null);
            cluster.awaitAllMembersReady();
            watch.awaitMoreWrites();
            assertThat(watch.failures()).as("calls that failed").isEmpty();
            watch.assertNoAnomalies();
        }
    }

    /** Returns null if the pool reports no endpoint. */
    private static String url(TestCluster cluster) {
        return cluster.pool(TestCluster.POOL).get("status", "accelerator", "endpoint");
    }
}
