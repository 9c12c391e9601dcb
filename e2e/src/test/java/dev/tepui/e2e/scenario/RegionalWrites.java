package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.JoinedPools;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Get;
import software.amazon.awssdk.services.dynamodb.model.Put;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * A workload that writes in both regions and records the acknowledged writes. Each writer has its own items, two of
 * which it always writes in one transaction, and one item that it shares with a writer in the other region. Each value
 * is written once.
 */
final class RegionalWrites implements AutoCloseable {
    /** The number of writers in each region. */
    private static final int WRITERS = 4;

    /** The timeout after which a writer fails over from an unreachable or stalled member. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Represents an item that does not exist. */
    static final String NOTHING = "";

    /** One writer's writes to one item. */
    private static final class Writes {
        private final List<String> acknowledged = new ArrayList<>();
        private final Set<String> unknown = new HashSet<>();
    }

    /** One writer. Only its own thread uses the non-final fields. */
    private final class Writer {
        private final String region;
        private final int number;
        private final List<DynamoDbClient> clients;
        private final Random random;
        private final Map<String, Writes> writes = new TreeMap<>();
        private final AtomicInteger done = new AtomicInteger();

        Writer(String region, int number, List<DynamoDbClient> clients, long seed) {
            this.region = region;
            this.number = number;
            this.clients = clients;
            this.random = new Random(seed);
        }

        private void run() {
            int turn = number;
            for (int n = 1; !stopped; n++) {
                pacer.awaitTurn();
                if (!write(clients.get(turn % clients.size()), region + " " + n)) {
                    turn++;
                }
            }
        }

        private boolean write(DynamoDbClient client, String value) {
            String own = region + "-" + number;
            return switch (random.nextInt(6)) {
                case 0 -> noted(List.of(own), NOTHING, () -> delete(client, own));
                case 1 -> noted(List.of("shared-" + number), NOTHING, () -> delete(client, "shared-" + number));
                case 2 -> noted(List.of(own), value, () -> put(client, own, value));
                case 3 -> noted(pair(), value, () -> putAll(client, pair(), value));
                default -> noted(List.of("shared-" + number), value, () -> put(client, "shared-" + number, value));
            };
        }

        /** The keys that this writer writes in transactions. */
        private List<String> pair() {
            return List.of(region + "-" + number + "-left", region + "-" + number + "-right");
        }

        private boolean noted(List<String> keys, String value, Runnable write) {
            List<Writes> changed = keys.stream()
                    .map(key -> writes.computeIfAbsent(key, unused -> new Writes()))
                    .toList();
            try {
                write.run();
                changed.forEach(item -> item.acknowledged.add(value));
                done.incrementAndGet();
                return true;
            } catch (SdkException e) {
                // The outcome is unknown: the write may have been applied, or may be applied later.
                changed.forEach(item -> item.unknown.add(value));
                return false;
            }
        }
    }

    private final String table;
    private final List<DynamoDbClient> clients = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final LoadPacer pacer = new LoadPacer();
    private volatile boolean stopped;

    /** Starts writing. The seed determines the operations, but not their timing. */
    RegionalWrites(TwoRegions regions, String table, long seed) {
        this.table = table;
        for (String region : JoinedPools.REGIONS) {
            List<DynamoDbClient> members = regions.endpoints(region).stream()
                    .map(endpoint -> DynamoDbClients.withoutRetries(endpoint, PATIENCE))
                    .toList();
            clients.addAll(members);
            for (int i = 0; i < WRITERS; i++) {
                writers.add(new Writer(region, i, members, seed + writers.size()));
            }
        }
        writers.forEach(writer -> threads.add(Thread.ofVirtual().start(writer::run)));
    }

    private static Map<String, AttributeValue> key(String key) {
        return Map.of("pk", AttributeValue.fromS(key));
    }

    private static Map<String, AttributeValue> item(String key, String value) {
        return Map.of("pk", AttributeValue.fromS(key), "value", AttributeValue.fromS(value));
    }

    private void put(DynamoDbClient client, String key, String value) {
        client.putItem(request -> request.tableName(table).item(item(key, value)));
    }

    private void delete(DynamoDbClient client, String key) {
        client.deleteItem(request -> request.tableName(table).key(key(key)));
    }

    private void putAll(DynamoDbClient client, List<String> keys, String value) {
        List<TransactWriteItem> puts = keys.stream()
                .map(key ->
                        Put.builder().tableName(table).item(item(key, value)).build())
                .map(put -> TransactWriteItem.builder().put(put).build())
                .toList();
        client.transactWriteItems(request -> request.transactItems(puts));
    }

    /** Writes at full speed until each region has acknowledged {@code writes} more writes; see {@link LoadPacer}. */
    void awaitMore(int writes) {
        for (String region : JoinedPools.REGIONS) {
            int enough = done(region) + writes;
            pacer.awaitAtFullSpeed(writes + " more writes in " + region, () -> done(region) >= enough);
        }
    }

    private int done(String region) {
        return writers.stream()
                .filter(writer -> writer.region.equals(region))
                .mapToInt(writer -> writer.done.get())
                .sum();
    }

    /**
     * Returns when the writers have stopped and their transactions are finished. A killed member's transactions are
     * recovered after some seconds, and until then a Scan can show a part of one.
     */
    void stop() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        writers.forEach(writer -> awaitUnlocked(writer.clients.getFirst(), writer.pair()));
    }

    private void awaitUnlocked(DynamoDbClient client, List<String> keys) {
        List<TransactGetItem> gets = keys.stream()
                .map(key -> Get.builder().tableName(table).key(key(key)).build())
                .map(get -> TransactGetItem.builder().get(get).build())
                .toList();
        await("no transaction has locked " + keys)
                .atMost(TwoRegions.PATIENCE)
                .ignoreExceptionsInstanceOf(SdkException.class)
                .until(() -> client.transactGetItems(request -> request.transactItems(gets))
                        .hasResponses());
    }

    /**
     * Asserts that each item has the last acknowledged value of one of its writers, or a value with an unknown outcome.
     */
    void assertNothingLost(Map<String, Map<String, AttributeValue>> items) {
        Map<String, Set<String>> possible = new HashMap<>();
        for (Writer writer : writers) {
            writer.writes.forEach((key, writes) -> {
                Set<String> values = possible.computeIfAbsent(key, unused -> new HashSet<>());
                values.addAll(writes.unknown);
                if (!writes.acknowledged.isEmpty()) {
                    values.add(writes.acknowledged.getLast());
                }
            });
        }
        possible.forEach((key, values) -> assertThat(valueOf(items.get(key)))
                .as("item %s at the end", key)
                .isIn(values));
        assertThat(possible.keySet()).containsAll(items.keySet());
        writers.stream()
                .map(Writer::pair)
                .forEach(pair -> assertThat(valueOf(items.get(pair.getFirst())))
                        .as("items %s of a transaction", pair)
                        .isEqualTo(valueOf(items.get(pair.getLast()))));
    }

    private static String valueOf(Map<String, AttributeValue> itemOrNull) {
        return itemOrNull == null ? NOTHING : itemOrNull.get("value").s();
    }

    /** The acknowledged values of the keys that only this region writes, in order, by key. */
    Map<String, List<String>> acknowledgedOnlyIn(String region) {
        Map<String, List<String>> values = new TreeMap<>();
        writers.stream()
                .filter(writer -> writer.region.equals(region))
                .forEach(writer -> writer.writes.forEach((key, writes) -> {
                    if (key.startsWith(region)) {
                        values.put(
                                key,
                                writes.acknowledged.stream()
                                        .filter(value -> !value.equals(NOTHING))
                                        .toList());
                    }
                }));
        return values;
    }

    @Override
    public void close() {
        stopped = true;
        clients.forEach(DynamoDbClient::close);
    }
}
