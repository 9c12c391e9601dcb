package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.BillingMode;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TimeToLive;
import dev.tepui.e2e.client.DynamoDbClients;
import java.time.Duration;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/** Tests that an application can change tables with the AWS SDK, but not the fields that a manifest sets. */
class TableChangedBySdkTest {
    @ClusterTest
    void shouldChangeATableThatTheSdkCreated(TestCluster cluster) {
        String name = cluster.uniqueName("changed");
        try (DynamoDbClient client = cluster.dynamoDb()) {
            TestCluster.createTable(client, name);
            client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);

            TableDescription updating = client.updateTable(request -> request.tableName(name)
                            .billingMode("PROVISIONED")
                            .provisionedThroughput(
                                    units -> units.readCapacityUnits(5L).writeCapacityUnits(6L))
                            .deletionProtectionEnabled(true))
                    .tableDescription();
            assertThat(updating.tableStatus()).isEqualTo(TableStatus.UPDATING);

            client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
            TableDescription changed =
                    client.describeTable(request -> request.tableName(name)).table();
            ProvisionedThroughputDescription units = changed.provisionedThroughput();
            assertThat(units.readCapacityUnits()).isEqualTo(5);
            assertThat(units.lastIncreaseDateTime()).isNotNull();
            assertThat(changed.billingModeSummary().billingModeAsString()).isEqualTo("PROVISIONED");
            Table resource = cluster.awaitReady(name);
            assertThat(resource.getSpec().billingMode).isEqualTo(BillingMode.PROVISIONED);
            assertThat(resource.getSpec().deletionProtectionEnabled).isTrue();

            String arn = changed.tableArn();
            client.tagResource(request -> request.resourceArn(arn).tags(tag("team", "shop"), tag("stage", "test")));
            client.untagResource(request -> request.resourceArn(arn).tagKeys("stage"));
            assertThat(client.listTagsOfResource(request -> request.resourceArn(arn))
                            .tags())
                    .containsExactly(tag("team", "shop"));
            assertThat(cluster.table(name).getSpec().tags).hasSize(1);

            updateTimeToLive(client, name, true);
            assertThat(cluster.table(name).getSpec().timeToLive).isEqualTo(new TimeToLive("expires", true));

            client.updateTable(request -> request.tableName(name).deletionProtectionEnabled(false));
            client.deleteTable(request -> request.tableName(name));
            cluster.awaitGone(name);
        }
    }

    @ClusterTest
    void shouldNotChangeFieldsThatAManifestSets(TestCluster cluster) {
        String name = cluster.uniqueName("managed");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            assertThatThrownBy(() -> client.updateTable(request -> request.tableName(name)
                            .billingMode("PROVISIONED")
                            .provisionedThroughput(
                                    units -> units.readCapacityUnits(5L).writeCapacityUnits(6L))))
                    .isInstanceOfSatisfying(
                            DynamoDbException.class,
                            rejected -> assertThat(rejected.awsErrorDetails().errorCode())
                                    .isEqualTo("ValidationException"))
                    .hasMessageContaining("Table resource " + name)
                    .hasMessageContaining("spec.billingMode");

            client.updateTable(request -> request.tableName(name).deletionProtectionEnabled(true));
            cluster.apply(Manifests.table(name));

            assertThat(cluster.table(name).getSpec().deletionProtectionEnabled).isTrue();
            client.updateTable(request -> request.tableName(name).deletionProtectionEnabled(false));
        }
        cluster.delete(name);
        cluster.awaitGone(name);
    }

    @ClusterTest
    void shouldNotChangeTheTimeToLiveThatAManifestSets(TestCluster cluster) {
        String name = cluster.uniqueName("expiring");
        cluster.apply(Manifests.tableWithExpiringItems(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThatThrownBy(() -> updateTimeToLive(client, name, false))
                            .isInstanceOfSatisfying(
                                    DynamoDbException.class,
                                    rejected -> assertThat(
                                                    rejected.awsErrorDetails().errorCode())
                                            .isEqualTo("ValidationException"))
                            .hasMessageContaining("spec.timeToLive.enabled"));
        }
        cluster.delete(name);
        cluster.awaitGone(name);
    }

    private static void updateTimeToLive(DynamoDbClient client, String table, boolean enabled) {
        client.updateTimeToLive(request -> request.tableName(table)
                .timeToLiveSpecification(
                        wanted -> wanted.attributeName("expires").enabled(enabled)));
    }

    private static Tag tag(String key, String value) {
        return Tag.builder().key(key).value(value).build();
    }
}
