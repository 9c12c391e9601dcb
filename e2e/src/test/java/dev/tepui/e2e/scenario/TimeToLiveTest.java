package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.TimeToLiveStatus;
import dev.tepui.e2e.client.StreamReader;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.OperationType;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.paginators.ScanIterable;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Tests that only expired items are deleted, each once, despite faults in the pool, unless TTL sweeps are paused. */
class TimeToLiveTest {
    private static final int ITEMS = 300;
    /** The number of items whose TTL is extended two seconds before they expire, one per second. */
    private static final int LATE = 8;

    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @SystemTest
    @ClusterTest
    void shouldDeleteExpiredItemsOnceWhileAZoneFails(TestCluster cluster) {
        String name = cluster.uniqueName("expiring");
        cluster.apply(Manifests.tableWithExpiringItems(name));
        cluster.awaitReady(name);
        String arn = cluster.table(name).getStatus().latestStreamARN;
        try (DynamoDbClient client = cluster.dynamoDb();
                DynamoDbStreamsClient streams = cluster.streams()) {
            Set<String> expiring = new TreeSet<>();
            Set<String> prolonged = new TreeSet<>();
            for (int i = 0; i < ITEMS; i++) {
                put(client, name, "item-" + i, now() + 4 + i % 8);
                expiring.add("item-" + i);
            }
            Map<String, Long> late = new TreeMap<>();
            for (int i = 0; i < LATE; i++) {
                late.put("late-" + i, now() + 10 + i);
                put(client, name, "late-" + i, late.get("late-" + i));
            }
            cluster.killZone("a");
            late.forEach((key, expires) -> {
                await().atMost(PATIENCE).until(() -> now() >= expires - 2);
                // On a slow machine, some extensions come too late.
                (tryExtend(client, name, key) ? prolonged : expiring).add(key);
            });
            await("expired items are deleted")
                    .atMost(PATIENCE)
                    .until(() -> keys(client, name).equals(prolonged));
            cluster.restoreZone("a");
            cluster.awaitAllMembersReady();

            assertThat(prolonged).as("items that got more time just before").isNotEmpty();
            assertThat(keys(client, name)).isEqualTo(prolonged);
            assertThatStreamReports(new StreamReader(streams, arn), expiring);
            TimeToLiveStatus status = awaitDeleted(cluster, name, expiring.size());
            assertThat(status.attributeName()).isEqualTo("expires");
            assertThat(Instant.parse(status.lastSweepTime())).isBefore(Instant.now());
        } finally {
            cluster.restoreZone("a");
            cluster.awaitAllMembersReady();
        }
        cluster.delete(name);
    }

    @Slow
    @ClusterTest
    void shouldSweepNothingWhilePaused(TestCluster cluster) {
        // The operator's golden files and the storage node's sweep tests, which always run, cover this too.
        String name = cluster.uniqueName("paused");
        cluster.apply(Manifests.tableWithExpiringItems(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            put(client, name, "first", now() - 1);
            await().atMost(PATIENCE).until(() -> keys(client, name).isEmpty());
            cluster.patchPool("{\"spec\":{\"timeToLive\":{\"paused\":true}}}");
            // The pause is in effect once an expired item survives longer than it otherwise would.
            await("sweeps pause").atMost(PATIENCE).until(() -> {
                String key = "probe-" + now();
                put(client, name, key, now() - 1);
                return survives(client, name, key);
            });
            cluster.killAllMembers();
            cluster.awaitAllMembersReady();
            put(client, name, "second", now() - 1);
            assertThat(survives(client, name, "second"))
                    .as("the pause outlives all members")
                    .isTrue();

            cluster.patchPool("{\"spec\":{\"timeToLive\":{\"paused\":false}}}");
            await("sweeps continue")
                    .atMost(PATIENCE)
                    .until(() -> keys(client, name).isEmpty());
        } finally {
            cluster.patchPool("{\"spec\":{\"timeToLive\":{\"paused\":false}}}");
        }
        cluster.delete(name);
    }

    /** Whether an expired item survives several sweeps. */
    private static boolean survives(DynamoDbClient client, String table, String key) {
        long until = System.nanoTime() + Duration.ofSeconds(5).toNanos();
        await().atMost(PATIENCE)
                .until(() -> System.nanoTime() > until || !keys(client, table).contains(key));
        return keys(client, table).contains(key);
    }

    /** Extends an item's TTL by an hour if it exists and has not expired. On success, it must not be deleted. */
    private static boolean tryExtend(DynamoDbClient client, String table, String key) {
        try {
            client.updateItem(request -> request.tableName(table)
                    .key(Map.of("pk", AttributeValue.fromS(key)))
                    .updateExpression("SET expires = :later")
                    .conditionExpression("attribute_exists(pk)")
                    .expressionAttributeValues(Map.of(":later", AttributeValue.fromN(Long.toString(now() + 3_600)))));
            return true;
        } catch (SdkException goneOrUnavailable) {
            // The outcome is unknown, so read the item to find out.
            Map<String, AttributeValue> item = get(client, table, key);
            return item.containsKey("expires")
                    && Long.parseLong(item.get("expires").n()) > now() + 600;
        }
    }

    private static Map<String, AttributeValue> get(DynamoDbClient client, String table, String key) {
        return await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(SdkException.class)
                .until(
                        () -> client.getItem(request -> request.tableName(table)
                                        .consistentRead(true)
                                        .key(Map.of("pk", AttributeValue.fromS(key))))
                                .item(),
                        item -> true);
    }

    private static void assertThatStreamReports(StreamReader reader, Set<String> expected) {
        Set<String> deleted = new HashSet<>();
        await("the stream reports every deletion").atMost(PATIENCE).until(() -> {
            for (Record record : poll(reader)) {
                if (record.eventName() == OperationType.REMOVE) {
                    String key = record.dynamodb().keys().get("pk").s();
                    assertThat(deleted.add(key)).as("one record of %s", key).isTrue();
                    assertThat(record.userIdentity().principalId()).isEqualTo("dynamodb.amazonaws.com");
                } else {
                    assertThat(record.userIdentity()).isNull();
                }
            }
            return deleted.size() >= expected.size();
        });
        assertThat(deleted).isEqualTo(expected);
    }

    private static List<Record> poll(StreamReader reader) {
        try {
            return reader.poll();
        } catch (SdkException unavailable) {
            // Nothing was read; the next call resumes at the same position.
            return List.of();
        }
    }

    private static TimeToLiveStatus awaitDeleted(TestCluster cluster, String table, long items) {
        return await("the status reports how many items were deleted")
                .atMost(PATIENCE)
                .until(
                        () -> cluster.table(table).getStatus().timeToLive,
                        status ->
                                status != null && status.deletedItems() == items && "ENABLED".equals(status.status()));
    }

    private static Set<String> keys(DynamoDbClient client, String table) {
        return await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(SdkException.class)
                .until(() -> scan(client, table), found -> true);
    }

    private static Set<String> scan(DynamoDbClient client, String table) {
        ScanIterable pages =
                client.scanPaginator(request -> request.tableName(table).consistentRead(true));
        Set<String> keys = new TreeSet<>();
        pages.items().forEach(item -> keys.add(item.get("pk").s()));
        return keys;
    }

    private static void put(DynamoDbClient client, String table, String key, long expires) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(SdkException.class)
                .until(() -> client.putItem(request -> request.tableName(table)
                                .item(Map.of(
                                        "pk",
                                        AttributeValue.fromS(key),
                                        "expires",
                                        AttributeValue.fromN(Long.toString(expires)))))
                        .sdkHttpResponse()
                        .isSuccessful());
    }

    private static long now() {
        return Instant.now().getEpochSecond();
    }
}
