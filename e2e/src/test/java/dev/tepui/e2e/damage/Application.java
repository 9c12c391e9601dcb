package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.SimpleTables;
import dev.tepui.e2e.scenario.Ledger;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Reads and writes through all members with the SDK's default retries, and records every error that it sees. */
final class Application implements AutoCloseable {

    static final String DOCUMENTS = "documents";
    static final String LEDGER = "ledger";
    static final int ITEMS = 500;

    /** Together enough for several table files below level 0. */
    private static final int ITEM_BYTES = 24_000;

    private static final long STEP_MILLIS = 100;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final int[] counters = new int[ITEMS];
    private final DynamoDbClient client;
    private Ledger ledger;

    /** Creates and fills the tables. */
    Application(List<InetSocketAddress> members) {
        client = DynamoDbClients.balancing(members, new ExecutionInterceptor() {
            @Override
            public void onExecutionFailure(Context.FailedExecution failed, ExecutionAttributes attributes) {
                errors.add(failed.exception());
            }
        });
        SimpleTables.create(client, DOCUMENTS);
        SimpleTables.create(client, LEDGER);
        IntStream.range(0, ITEMS)
                .parallel()
                .forEach(item -> client.putItem(put -> put.tableName(DOCUMENTS).item(document(item))));
    }

    static Map<String, AttributeValue> key(int item) {
        return Map.of("pk", AttributeValue.fromS(Integer.toString(item)));
    }

    private Map<String, AttributeValue> document(int item) {
        byte[] content = new byte[ITEM_BYTES];
        new Random(item).nextBytes(content);
        return Map.of(
                "pk",
                key(item).get("pk"),
                "content",
                AttributeValue.fromB(SdkBytes.fromByteArray(content)),
                "n",
                AttributeValue.fromN(Integer.toString(counters[item])));
    }

    void writeLedger(int items) {
        ledger = Ledger.paced(List.of(client), LEDGER);
        ledger.awaitMore(items);
        ledger.close();
    }

    void startLoad() {
        ledger = Ledger.paced(List.of(client), LEDGER);
        thread.scheduleWithFixedDelay(this::step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void step() {
        try {
            increment(random.nextInt(ITEMS));
            int item = random.nextInt(ITEMS);
            assertThat(client.getItem(get ->
                                    get.tableName(DOCUMENTS).key(key(item)).consistentRead(random.nextBoolean()))
                            .hasItem())
                    .as("item %d exists", item)
                    .isTrue();
        } catch (RuntimeException | AssertionError e) {
            errors.add(e);
        }
    }

    synchronized void increment(int item) {
        client.updateItem(update -> update.tableName(DOCUMENTS)
                .key(key(item))
                .updateExpression("ADD n :one")
                .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1"))));
        counters[item]++;
    }

    /** Checks that strongly consistent reads return all that has been acknowledged, and that no call has failed. */
    void assertUnharmed() {
        assertDocuments();
        if (ledger != null) {
            ledger.assertNothingLost(client);
        }
        assertNoErrors();
    }

    void assertNoErrors() {
        assertThat(errors).as("errors that the application has seen").isEmpty();
    }

    /** Makes a member read all documents, but is much cheaper than comparing their content. */
    synchronized void assertCounters(DynamoDbClient reader, boolean consistent) {
        int[] found = new int[ITEMS];
        Arrays.fill(found, -1);
        reader.scanPaginator(scan ->
                        scan.tableName(DOCUMENTS).projectionExpression("pk, n").consistentRead(consistent))
                .items()
                .forEach(item -> found[Integer.parseInt(item.get("pk").s())] =
                        Integer.parseInt(item.get("n").n()));
        assertThat(found).isEqualTo(counters);
    }

    void assertCounters() {
        assertCounters(client, true);
    }

    private synchronized void assertDocuments() {
        long right = client.scanPaginator(scan -> scan.tableName(DOCUMENTS).consistentRead(true)).items().stream()
                .filter(item ->
                        item.equals(document(Integer.parseInt(item.get("pk").s()))))
                .count();
        assertThat(right).as("correct documents").isEqualTo(ITEMS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        if (ledger != null) {
            ledger.close();
        }
        client.close();
    }
}
