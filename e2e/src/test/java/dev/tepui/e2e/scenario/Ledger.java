package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Gatherers;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;

/**
 * A write workload that records every acknowledged write and checks that none is lost. Each writer writes its own keys
 * sequentially, each key once. An unacknowledged write is not recorded, because it may or may not have been applied.
 */
public final class Ledger implements AutoCloseable {
    private static final int WRITERS = 8;

    /** The maximum number of keys in a BatchGetItem request. */
    private static final int READ_AT_ONCE = 100;

    private final List<DynamoDbClient> clients;
    private final String table;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicReference<SdkException> firstFailure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private final LoadPacer pacer;
    private volatile boolean stopped;

    /** Starts writing to a table whose partition key is {@code pk}. */
    Ledger(DynamoDbClient client, String table) {
        this(List.of(client), table);
    }

    /** Starts writing through several endpoints. A writer that gets no response from one fails over to the next. */
    Ledger(List<DynamoDbClient> clients, String table) {
        this(clients, table, new LoadPacer());
    }

    Ledger(List<DynamoDbClient> clients, String table, LoadPacer pacer) {
        this.pacer = pacer;
        this.clients = List.copyOf(clients);
        this.table = table;
        for (int writer = 0; writer < WRITERS; writer++) {
            int id = writer;
            threads.add(Thread.ofVirtual().name("ledger-" + id).start(() -> write(id)));
        }
    }

    /** Starts a ledger that writes slowly between the calls of {@link #awaitMore}, even in a slow test. */
    public static Ledger paced(List<DynamoDbClient> clients, String table) {
        return new Ledger(clients, table, LoadPacer.alwaysLimited());
    }

    private void write(int writer) {
        int turn = writer;
        for (int n = 0; !stopped; n++) {
            String key = writer + "-" + n;
            String value = "value of " + key;
            try {
                clients.get(turn % clients.size())
                        .putItem(request -> request.tableName(table)
                                .item(Map.of("pk", AttributeValue.fromS(key), "value", AttributeValue.fromS(value))));
                acknowledged.put(key, value);
            } catch (SdkException e) {
                // Not acknowledged, so nothing is guaranteed for this key. The next write may succeed.
                turn++;
                firstFailure.compareAndSet(null, e);
            }
            pacer.awaitTurn();
        }
    }

    /** How many writes have been acknowledged so far. */
    int size() {
        return acknowledged.size();
    }

    /** Writes at full speed until {@code writes} more writes are acknowledged; see {@link LoadPacer}. */
    public void awaitMore(int writes) {
        int enough = size() + writes;
        pacer.awaitAtFullSpeed(writes + " more writes to " + table + " are acknowledged", () -> size() >= enough);
    }

    /** Stops the writers; the ledger does not grow any more. */
    public void stop() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Asserts that the client's retries have hidden every failure so far. */
    void assertNothingFailed() {
        assertThat(firstFailure.get()).doesNotThrowAnyException();
    }

    /** Reads back every recorded key with strongly consistent reads. */
    void assertNothingLost() {
        assertNothingLost(clients.getFirst());
    }

    /** The same through another client, such as one of a pool that has replaced the first one. */
    public void assertNothingLost(DynamoDbClient client) {
        assertNothingLost(client, table);
    }

    /** The same in a copy of the table. */
    void assertNothingLost(DynamoDbClient client, String copy) {
        for (List<String> some : acknowledged.keySet().stream()
                .gather(Gatherers.windowFixed(READ_AT_ONCE))
                .toList()) {
            Map<String, String> found = read(client, copy, some);
            some.forEach(key -> assertThat(found.get(key))
                    .as("acknowledged item %s of %s", key, copy)
                    .isEqualTo(acknowledged.get(key)));
        }
    }

    private static Map<String, String> read(DynamoDbClient client, String table, List<String> keys) {
        KeysAndAttributes wanted = KeysAndAttributes.builder()
                .consistentRead(true)
                .keys(keys.stream()
                        .map(key -> Map.of("pk", AttributeValue.fromS(key)))
                        .toList())
                .build();
        Map<String, String> found = new HashMap<>();
        // The paginator retries unprocessed keys.
        client.batchGetItemPaginator(request -> request.requestItems(Map.of(table, wanted))).stream()
                .flatMap(page -> page.responses().getOrDefault(table, List.of()).stream())
                .forEach(item -> found.put(item.get("pk").s(), item.get("value").s()));
        return found;
    }

    /** Stops the threads after their current call. */
    @Override
    public void close() {
        stopped = true;
    }
}
