package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;

/** Tables ask for replicas and encryption in a pool that has an object store, but neither peers nor keys. */
class MissingProtectionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String PITR = "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n";
    private static final Map<String, AttributeValue> ITEM = Map.of("pk", AttributeValue.fromS("a"));

    @ClusterTest
    void shouldNotCreateANewTableAndKeepAnExistingOneServing(TestCluster cluster) {
        String name = cluster.uniqueName("unprotected");
        String table = Manifests.tableWithStreamAndIndex(name) + PITR;
        GenericKubernetesResource global =
                Serialization.unmarshal("""
                apiVersion: tepui.dev/v1alpha1
                kind: GlobalTable
                metadata: {name: %1$s}
                spec: {globalTableName: %1$s, replicationGroup: [{regionName: eu-west-1}]}
                """.formatted(name), GenericKubernetesResource.class);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            cluster.apply(table + "  sseSpecification: {enabled: true}\n  tableReplicas: [{regionName: eu-west-1}]\n");

            assertThat(awaitStalled(cluster, name)).contains("not created", "spec.encryption", "spec.peers");
            assertThatThrownBy(() -> client.describeTable(request -> request.tableName(name)))
                    .isInstanceOf(ResourceNotFoundException.class);

            cluster.apply(table);
            cluster.awaitReady(name);
            client.putItem(put -> put.tableName(name).item(ITEM));
            cluster.apply(global);

            assertThat(awaitStalled(cluster, name)).contains("serves requests", "eu-west-1", "spec.peers");
            assertThat(client.getItem(get -> get.tableName(name).key(ITEM).consistentRead(true))
                            .item())
                    .isEqualTo(ITEM);

            cluster.remove(global);
            cluster.awaitReady(name);
        } finally {
            cluster.remove(global);
            cluster.delete(name);
        }
    }

    /** Returns the message of the condition Stalled. */
    private static String awaitStalled(TestCluster cluster, String name) {
        List<Condition> conditions = await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> cluster.table(name).getStatus().conditions,
                        now -> now.stream().anyMatch(MissingProtectionTest::isStalled));
        assertThat(TestCluster.isReady(conditions)).isFalse();
        return conditions.stream()
                .filter(MissingProtectionTest::isStalled)
                .findFirst()
                .orElseThrow()
                .getMessage();
    }

    private static boolean isStalled(Condition condition) {
        return condition.getType().equals("Stalled") && condition.getReason().equals("ProtectionUnavailable");
    }
}
