package dev.tepui.e2e.migration;

import static org.awaitility.Awaitility.await;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * The application of a source table. A few items change all the time, which reveals reordered changes, and the others
 * rarely, so that no later write hides a lost one.
 */
final class SourceWorkload implements AutoCloseable {
    static final int INITIAL_ITEMS = 300;

    private static final int KEYS = 600;
    private static final int HOT_KEYS = 8;
    private static final long INTERVAL_MILLIS = 20;

    private final DynamoDbClient client;
    private final String table;
    private final Random random;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> writing;
    private volatile boolean writesExpiringItems = true;
    private volatile long writes;
    private volatile long lastWriteNanos;

    SourceWorkload(DynamoDbClient client, String table, long seed) {
        this.client = client;
        this.table = table;
        random = new Random(seed);
        writing = thread.scheduleWithFixedDelay(this::write, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    static Map<String, AttributeValue> key(int number) {
        return Map.of("pk", fromS("customer-" + number / 2), "sk", fromN(Integer.toString(number % 2)));
    }

    /** An item with every type of value. */
    static Map<String, AttributeValue> item(int number, long version) {
        SdkBytes bytes = SdkBytes.fromUtf8String("v" + version);
        Map<String, AttributeValue> item = new HashMap<>(key(number));
        item.put("version", fromN(version + ".50"));
        item.put("text", fromS("Grüße " + "x".repeat(200)));
        item.put("tags", AttributeValue.fromSs(List.of("b", "a", "v" + version)));
        item.put("sizes", AttributeValue.fromNs(List.of("10", "9", "-1E3")));
        item.put("blobs", AttributeValue.fromBs(List.of(bytes, SdkBytes.fromUtf8String("a"))));
        List<AttributeValue> list =
                List.of(AttributeValue.fromB(bytes), AttributeValue.fromBool(true), AttributeValue.fromNul(true));
        item.put("nested", AttributeValue.fromM(Map.of("list", AttributeValue.fromL(list), "empty", fromS(""))));
        return item;
    }

    private void write() {
        int number = random.nextInt(random.nextInt(3) == 0 ? HOT_KEYS : KEYS);
        long version = writes;
        switch (random.nextInt(10)) {
            case 0, 1 -> client.deleteItem(request -> request.tableName(table).key(key(number)));
            case 2, 3, 4 ->
                client.updateItem(request -> request.tableName(table)
                        .key(key(number))
                        .updateExpression("ADD version :one, tags :tag REMOVE blobs")
                        .expressionAttributeValues(
                                Map.of(":one", fromN("1"), ":tag", AttributeValue.fromSs(List.of("u" + version % 5)))));
            case 5 -> transact(number, version);
            case 6 -> put(writesExpiringItems ? expiring(version) : item(number, version));
            default -> put(item(number, version));
        }
        lastWriteNanos = System.nanoTime();
        writes = version + 1;
    }

    private Map<String, AttributeValue> expiring(long version) {
        Map<String, AttributeValue> item = item(KEYS + random.nextInt(KEYS), version);
        item.put("expires", fromN(Long.toString(Instant.now().getEpochSecond() + random.nextInt(2))));
        return item;
    }

    private void put(Map<String, AttributeValue> item) {
        client.putItem(request -> request.tableName(table).item(item));
    }

    private void transact(int number, long version) {
        List<TransactWriteItem> actions = new ArrayList<>();
        for (int other : List.of(number, (number + 7) % KEYS)) {
            actions.add(TransactWriteItem.builder()
                    .put(put -> put.tableName(table).item(item(other, version)))
                    .build());
        }
        actions.add(TransactWriteItem.builder()
                .delete(delete -> delete.tableName(table).key(key((number + 101) % KEYS)))
                .build());
        client.transactWriteItems(request -> request.transactItems(actions));
    }

    /** Writes no more expiring items, because the source's deletion of one is a write too. */
    void stopExpiringItems() {
        writesExpiringItems = false;
    }

    /** Waits until the last expiring item has been deleted. */
    void awaitExpiry() {
        long seen = writes;
        await("expiry at the source").atMost(Duration.ofSeconds(60)).until(() -> {
            checkRunning();
            return writes > seen
                    && client
                            .scanPaginator(request -> request.tableName(table)
                                    .consistentRead(true)
                                    .filterExpression("attribute_exists(expires)"))
                            .items()
                            .stream()
                            .findAny()
                            .isEmpty();
        });
    }

    private void checkRunning() throws ExecutionException, InterruptedException {
        if (writing.isDone()) {
            writing.get();
        }
    }

    /** Stops writing, and returns when the last write was acknowledged. Fails if a write has failed. */
    long stop() throws ExecutionException, InterruptedException {
        checkRunning();
        thread.close();
        return lastWriteNanos;
    }

    long writes() {
        return writes;
    }

    @Override
    public void close() {
        thread.close();
    }
}
