package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A damaged table gets its items back under its own name, while clients keep writing. */
class RestoreInPlaceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final int WRITES = 50;
    private static final Map<String, AttributeValue> KEY = Map.of("pk", AttributeValue.fromS("balance"));

    private static void setBalance(DynamoDbClient client, String table, String value) {
        client.putItem(
                put -> put.tableName(table).item(Map.of("pk", KEY.get("pk"), "value", AttributeValue.fromS(value))));
    }

    /** Fails the test if the table is not found. */
    private static String balance(DynamoDbClient client, String table) {
        return client.getItem(get -> get.tableName(table).key(KEY).consistentRead(true))
                .item()
                .get("value")
                .s();
    }

    private static void awaitBalance(DynamoDbClient client, String table, String value) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> balance(client, table), value::equals);
    }

    private static String restoring(TestCluster cluster, String name, String source) {
        String id = cluster.table(name).getStatus().tableID;
        return Manifests.table(name) + "  restoreInPlace: {tableID: '%s', from: %s}\n".formatted(id, source);
    }

    private static void awaitReason(TestCluster cluster, String name, String type, String reason) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.table(name).getStatus().conditions)
                        .filteredOn(condition -> condition.getType().equals(type))
                        .extracting(Condition::getReason)
                        .containsExactly(reason));
    }

    @ClusterTest
    void shouldRestoreByManifestOnceAndUndoItTheSameWay(TestCluster cluster) throws InterruptedException {
        String name = cluster.uniqueName("in-place");
        GenericKubernetesResource backup =
                Serialization.unmarshal("""
                apiVersion: tepui.dev/v1alpha1
                kind: Backup
                metadata: {name: %1$s}
                spec: {tableName: %1$s, backupName: %1$s}
                """.formatted(name), GenericKubernetesResource.class);
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            setBalance(client, name, "100");
            cluster.apply(backup);
            cluster.awaitReady(backup);
            setBalance(client, name, "0");
            String source = "{backupRef: {name: " + name + "}}";
            cluster.apply(Manifests.table(name) + "  restoreFrom: " + source + "\n");
            awaitReason(cluster, name, "ACK.Advisory", "RestoreFromIgnored");
            String restore = restoring(cluster, name, source);
            try (Ledger ledger = new Ledger(client, name)) {
                ledger.awaitMore(WRITES);
                ledger.stop();
                long began = System.nanoTime();

                cluster.apply(restore);

                awaitBalance(client, name, "100");
                System.out.println("drill: restore in place took " + Duration.ofNanos(System.nanoTime() - began));
                awaitReason(cluster, name, "RestoredInPlace", "Restored");
                assertThat(client.scan(scan -> scan.tableName(name).consistentRead(true))
                                .count())
                        .isOne();
                RestoreInPlaceStatus status = await().atMost(PATIENCE)
                        .until(
                                () -> cluster.table(name).getStatus().restoreInPlace,
                                now -> now.replacedBackupARN() != null);

                cluster.apply(restoring(cluster, name, "{backupARN: '" + status.replacedBackupARN() + "'}"));

                awaitBalance(client, name, "0");
                ledger.assertNothingLost();
            }
            // A Git revert brings the first request back.
            cluster.apply(restore);
            awaitReason(cluster, name, "RestoredInPlace", "TableIDMismatch");
            assertThat(balance(client, name)).isEqualTo("0");
        }
        cluster.remove(backup);
        cluster.delete(name);
        cluster.awaitGone(name);
    }
}
