package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.Table;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;

/** An application restores a table; the platform team sees it in Kubernetes like any other. */
class TableRestoredBySdkTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @ClusterTest
    void shouldShowATableThatTheSdkRestored(TestCluster cluster) {
        String name = cluster.uniqueName("source");
        String restored = cluster.uniqueName("restored");
        try (DynamoDbClient client = cluster.dynamoDb()) {
            cluster.apply(Manifests.table(name));
            cluster.awaitReady(name);
            Map<String, AttributeValue> item = Map.of("pk", AttributeValue.fromS("customer"));
            client.putItem(request -> request.tableName(name).item(item));
            client.updateContinuousBackups(request -> request.tableName(name)
                    .pointInTimeRecoverySpecification(recovery -> recovery.pointInTimeRecoveryEnabled(true)));
            String backup = client.createBackup(
                            request -> request.tableName(name).backupName("by-sdk"))
                    .backupDetails()
                    .backupArn();
            await().atMost(SOON)
                    .until(() -> client.describeBackup(request -> request.backupArn(backup))
                            .backupDescription()
                            .backupDetails()
                            .backupStatus()
                            .equals(BackupStatus.AVAILABLE));

            client.restoreTableFromBackup(
                    request -> request.targetTableName(restored).backupArn(backup));

            Table table = cluster.awaitReady(restored);
            assertThat(table.getSpec().restoreFrom.backupARN()).isEqualTo(backup);
            assertThat(client.scan(request -> request.tableName(restored)).items())
                    .containsExactly(item);
            assertThat(cluster.awaitReady(name).getSpec().continuousBackups.pointInTimeRecoveryEnabled())
                    .isTrue();
            client.deleteBackup(request -> request.backupArn(backup));
        }
        cluster.delete(restored);
        cluster.delete(name);
        cluster.awaitGone(restored);
        cluster.awaitGone(name);
    }
}
