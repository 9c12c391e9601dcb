package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.SystemTest;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Tests that lost requests and responses do not affect an application that uses the SDK's default settings. */
@SystemTest
class RetriedRequestsTest {
    private static final int CLIENTS = 6;
    private static final int ROUNDS = 30;
    private static final int TABLES = 3;

    @ClusterTest
    void shouldApplyRetriedRequestsOnce(TestCluster cluster) throws Exception {
        long seed = Long.getLong("tepui.seed", 20_261_223L);
        System.out.println("RetriedRequestsTest: repeat with -Dtepui.seed=" + seed);
        awaitRetryDeduplication(cluster);
        String key = cluster.uniqueName("counter");
        List<URI> members =
                Stream.of("a", "b", "c").map(cluster::memberEndpoint).toList();
        try (BrokenConnections network = new BrokenConnections(members, seed);
                DynamoDbClient client = DynamoDbClients.withSdkDefaults(network.uri());
                DynamoDbClient direct = cluster.dynamoDb();
                ExecutorService threads = Executors.newFixedThreadPool(CLIENTS + 1)) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                String own = key + "-" + i;
                all.add(threads.submit(() -> count(client, key, own)));
            }
            all.add(threads.submit(() -> createAndDeleteTables(cluster, client)));
            for (Future<?> each : all) {
                each.get();
            }

            System.out.println("RetriedRequestsTest: requests without a response: " + network.broken());
            assertThat(network.broken()).isGreaterThan(CLIENTS);
            assertThat(read(direct, key)).isEqualTo(String.valueOf(CLIENTS * ROUNDS));
        }
    }

    /** Waits until the members have learned from each other that none runs an older release. */
    private static void awaitRetryDeduplication(TestCluster cluster) {
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        cluster.pool(TestCluster.POOL).get("status", "version", "current") instanceof Number version
                                && version.intValue() >= 2);
    }

    private static void count(DynamoDbClient client, String shared, String own) {
        for (int i = 1; i <= ROUNDS; i++) {
            String mark = own + "-" + i;
            add(client, shared, ReturnValue.NONE);
            assertThat(add(client, own, ReturnValue.UPDATED_NEW)).isEqualTo(String.valueOf(i));
            client.putItem(request -> request.tableName(TestCluster.FIRST_TABLE)
                    .item(Map.of("pk", AttributeValue.fromS(mark)))
                    .conditionExpression("attribute_not_exists(pk)"));
        }
    }

    private static String add(DynamoDbClient client, String key, ReturnValue returned) {
        AttributeValue count = client.updateItem(request -> request.tableName(TestCluster.FIRST_TABLE)
                        .key(Map.of("pk", AttributeValue.fromS(key)))
                        .updateExpression("ADD n :one")
                        .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1")))
                        .returnValues(returned))
                .attributes()
                .get("n");
        return count == null ? null : count.n();
    }

    private static void createAndDeleteTables(TestCluster cluster, DynamoDbClient client) {
        for (int i = 0; i < TABLES; i++) {
            String name = cluster.uniqueName("repeated");
            TestCluster.createTable(client, name);
            client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
            TableDescription deleted =
                    client.deleteTable(request -> request.tableName(name)).tableDescription();
            assertThat(deleted.tableStatusAsString()).isEqualTo("DELETING");
            client.waiter().waitUntilTableNotExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
        }
    }

    private static String read(DynamoDbClient client, String key) {
        return client.getItem(request -> request.tableName(TestCluster.FIRST_TABLE)
                        .consistentRead(true)
                        .key(Map.of("pk", AttributeValue.fromS(key))))
                .item()
                .get("n")
                .n();
    }
}
