package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;

/** A paused member executes control-plane requests long after their retries have succeeded elsewhere. */
class LateAttemptsTest {
    private static final String PAUSED_ZONE = "a";
    private static final Map<String, AttributeValue> KEY = Map.of("pk", AttributeValue.fromS("kept"));

    @ClusterTest
    void shouldNotChangeATableThatWasRecreatedWhileAMemberWasPaused(TestCluster cluster) throws Exception {
        awaitFences(cluster);
        String name = cluster.uniqueName("late");
        URI healthy = cluster.memberEndpoint("b");
        Faults faults = new Faults(cluster);
        try (FirstAttemptTrap trap = new FirstAttemptTrap(cluster.memberEndpoint(PAUSED_ZONE), healthy);
                DynamoDbClient retrying = DynamoDbClients.withSdkDefaults(trap.uri());
                DynamoDbClient client = DynamoDbClients.withSdkDefaults(healthy)) {
            create(client, name);
            faults.pause(PAUSED_ZONE);
            try {
                retrying.updateTimeToLive(request -> request.tableName(name)
                        .timeToLiveSpecification(expiry -> expiry.enabled(true).attributeName("expires")));
                retrying.deleteTable(request -> request.tableName(name));
                client.waiter()
                        .waitUntilTableNotExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
                create(client, name);
                client.putItem(request -> request.tableName(name)
                        .item(Map.of(
                                "pk",
                                KEY.get("pk"),
                                "expires",
                                AttributeValue.fromN("" + (Instant.now().getEpochSecond() - 60)))));
            } finally {
                faults.resume(PAUSED_ZONE);
            }

            assertThat(trap.awaitLateResponses()).hasSize(2).noneMatch(head -> head.startsWith("HTTP/1.1 200"));
            cluster.awaitAllMembersReady();
            assertThat(cluster.table(name).getSpec().timeToLive).isNull();
            assertThat(cluster.table(name).isMarkedForDeletion()).isFalse();
            assertThat(client.describeTimeToLive(request -> request.tableName(name))
                            .timeToLiveDescription()
                            .timeToLiveStatus())
                    .isEqualTo(TimeToLiveStatus.DISABLED);
            assertThat(client.getItem(
                                    request -> request.tableName(name).key(KEY).consistentRead(true))
                            .hasItem())
                    .isTrue();
            client.deleteTable(request -> request.tableName(name));
        }
    }

    private static void awaitFences(TestCluster cluster) {
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        cluster.pool(TestCluster.POOL).get("status", "version", "current") instanceof Number version
                                && version.intValue() >= 9);
    }

    private static void create(DynamoDbClient client, String name) {
        TestCluster.createTable(client, name);
        client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
    }
}
