package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;

/**
 * A mix of reads and writes on a fixed set of keys, for a table with the index {@link Manifests#BY_DIGIT} whose items
 * expire by their attribute {@code expires}. Calls may fail, but must not be rejected as invalid or return a wrong
 * item.
 */
final class MixedLoad implements AutoCloseable {
    private static final int CLIENTS = 64;
    private static final int KEYS = 20_000;
    private static final int PAGE_ITEMS = 10;
    private static final int INDEX_KEYS = 1_000;
    private static final Duration ITEM_LIFETIME = Duration.ofMinutes(2);

    private final DynamoDbClient client;
    private final DynamoDbClient accelerator;
    private final String table;
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder throttled = new LongAdder();
    private final AtomicReference<Throwable> anomaly = new AtomicReference<>();
    private final AtomicReference<SdkException> firstFailure = new AtomicReference<>();
    private volatile long intervalNanos;
    private volatile boolean stopped;

    /** Starts the clients without a rate limit. */
    MixedLoad(DynamoDbClient client, DynamoDbClient accelerator, String table) {
        this.client = client;
        this.accelerator = accelerator;
        this.table = table;
        for (int i = 0; i < CLIENTS; i++) {
            Thread.ofVirtual().name("mixed-load-" + i).start(this::run);
        }
    }

    /** Limits the total rate. A client that has been delayed does not catch up. */
    void limitTo(double callsPerSecond) {
        intervalNanos = (long) (CLIENTS * 1e9 / callsPerSecond);
    }

    long successes() {
        return successes.sum();
    }

    long throttled() {
        return throttled.sum();
    }

    /** The calls that failed despite the SDK's retries, other than by throttling. */
    long failures() {
        return failures.sum();
    }

    /** Returns the successful calls per second while the action runs. */
    double rateDuring(Runnable action) {
        long before = successes();
        long start = System.nanoTime();
        action.run();
        return (successes() - before) * 1e9 / (System.nanoTime() - start);
    }

    void assertNoFailures() {
        assertThat(firstFailure.get())
                .as("the first of %d failed calls", failures())
                .isNull();
    }

    void assertNoAnomalies() {
        assertThat(anomaly.get()).as("the first anomaly in %s", table).isNull();
    }

    private void run() {
        while (!stopped) {
            long due = System.nanoTime()
                    + (long) (intervalNanos * ThreadLocalRandom.current().nextDouble(0.5, 1.5));
            try {
                call(ThreadLocalRandom.current().nextInt(KEYS)).forEach(MixedLoad::check);
                successes.increment();
            } catch (SdkException failure) {
                record(failure);
            } catch (AssertionError | RuntimeException wrong) {
                anomaly.compareAndSet(null, wrong);
            }
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private void record(SdkException failure) {
        if (isThrottling(failure)) {
            throttled.increment();
            return;
        }
        if (firstFailure.compareAndSet(null, failure)) {
            System.out.println(Instant.now() + " the first failed call: " + failure + ", after "
                    + List.of(failure.getSuppressed()));
        }
        failures.increment();
        if (failure instanceof AwsServiceException response && response.statusCode() == 400) {
            anomaly.compareAndSet(null, failure);
        }
    }

    static boolean isThrottling(SdkException failure) {
        return failure instanceof AwsServiceException response && response.isThrottlingException();
    }

    /** Returns the items in the response. */
    private List<Map<String, AttributeValue>> call(int number) {
        Map<String, AttributeValue> key = key(number);
        return switch (ThreadLocalRandom.current().nextInt(20)) {
            case 0, 1, 2, 3, 4, 5 ->
                List.of(client.putItem(
                                put -> put.tableName(table).item(item(number)).returnValues("ALL_OLD"))
                        .attributes());
            case 6 ->
                List.of(client.deleteItem(
                                delete -> delete.tableName(table).key(key).returnValues("ALL_OLD"))
                        .attributes());
            case 7 ->
                client.query(query -> query.tableName(table)
                                .indexName(Manifests.BY_DIGIT)
                                .keyConditionExpression("digit = :digit")
                                .expressionAttributeValues(Map.of(":digit", indexKey(number)))
                                .limit(PAGE_ITEMS))
                        .items();
            case 8 ->
                client.scan(scan -> scan.tableName(table).exclusiveStartKey(key).limit(PAGE_ITEMS))
                        .items();
            case 9 ->
                client.executeStatement(select -> select.statement("SELECT * FROM \"" + table + "\" WHERE pk = ?")
                                .parameters(key.get("pk")))
                        .items();
            case 10 -> batch(number);
            case 11 ->
                List.of(accelerator
                        .getItem(get -> get.tableName(table).key(key))
                        .item());
            default ->
                List.of(client.getItem(get -> get.tableName(table).key(key).consistentRead(number % 2 == 0))
                        .item());
        };
    }

    private List<Map<String, AttributeValue>> batch(int first) {
        KeysAndAttributes keys = KeysAndAttributes.builder()
                .keys(IntStream.range(first, first + PAGE_ITEMS)
                        .mapToObj(MixedLoad::key)
                        .toList())
                .build();
        return client.batchGetItem(get -> get.requestItems(Map.of(table, keys)))
                .responses()
                .getOrDefault(table, List.of());
    }

    private static void check(Map<String, AttributeValue> item) {
        if (!item.isEmpty()) {
            assertThat(item.get("value"))
                    .isEqualTo(value(Integer.parseInt(item.get("pk").s())));
        }
    }

    private static Map<String, AttributeValue> key(int number) {
        return Map.of("pk", AttributeValue.fromS(Integer.toString(number)));
    }

    private static AttributeValue indexKey(int number) {
        return AttributeValue.fromS(Integer.toString(number % INDEX_KEYS));
    }

    private static AttributeValue value(int number) {
        return AttributeValue.fromS(("%09d ".formatted(number)).repeat(95));
    }

    private static Map<String, AttributeValue> item(int number) {
        Map<String, AttributeValue> item = new HashMap<>(key(number));
        item.put("digit", indexKey(number));
        item.put("value", value(number));
        item.put(
                "expires",
                AttributeValue.fromN(
                        Long.toString(Instant.now().plus(ITEM_LIFETIME).getEpochSecond())));
        return item;
    }

    @Override
    public void close() {
        stopped = true;
    }
}
