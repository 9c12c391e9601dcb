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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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

    static final long BYTES = (long) ITEMS * ITEM_BYTES;

    private static final long STEP_MILLIS = 100;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final int[] counters = new int[ITEMS];

    /** The increments that have failed, each of which may still have been applied. */
    private final int[] unacknowledged = new int[ITEMS];

    private final DynamoDbClient client;
    private Future<?> steps = CompletableFuture.completedFuture(null);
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
                .forEach(item -> client.putItem(put -> put.tableName(DOCUMENTS).item(document(item, "0"))));
    }

    static Map<String, AttributeValue> key(int item) {
        return Map.of("pk", AttributeValue.fromS(Integer.toString(item)));
    }

    /** Writes a small item that no check reads. */
    static void writeKey(DynamoDbClient writer, int item) {
        writer.putItem(put -> put.tableName(LEDGER).item(key(item)));
    }

    static byte[] content(int item) {
        byte[] content = new byte[ITEM_BYTES];
        new Random(item).nextBytes(content);
        return content;
    }

    private static Map<String, AttributeValue> document(int item, String counter) {
        return Map.of(
                "pk",
                key(item).get("pk"),
                "content",
                AttributeValue.fromB(SdkBytes.fromByteArray(content(item))),
                "n",
                AttributeValue.fromN(counter));
    }

    void writeLedger(int items) {
        ledger = Ledger.paced(List.of(client), LEDGER);
        ledger.awaitMore(items);
        ledger.close();
    }

    void startLoad() {
        startLoad(STEP_MILLIS);
    }

    /** For almost full volumes. Each step leaves an old version of a document in the store. */
    void startLightLoad() {
        startLoad(5 * STEP_MILLIS);
    }

    private void startLoad(long stepMillis) {
        ledger = Ledger.paced(List.of(client), LEDGER);
        steps = thread.scheduleWithFixedDelay(this::step, 0, stepMillis, TimeUnit.MILLISECONDS);
    }

    void stopLoad() {
        steps.cancel(false);
        if (ledger != null) {
            ledger.close();
        }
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
        unacknowledged[item]++;
        client.updateItem(update -> update.tableName(DOCUMENTS)
                .key(key(item))
                .updateExpression("ADD n :one")
                .expressionAttributeValues(Map.of(":one", AttributeValue.fromN("1"))));
        unacknowledged[item]--;
        counters[item]++;
    }

    /** Checks that strongly consistent reads return all that has been acknowledged, and that no call has failed. */
    void assertUnharmed() {
        assertNothingLost();
        assertNoErrors();
    }

    /** Like {@link #assertUnharmed}, but tolerates calls that have failed. No response may have been wrong. */
    void assertNothingLost() {
        assertDocuments();
        if (ledger != null) {
            ledger.assertNothingLost(client);
        }
        assertThat(errors).as("wrong responses").noneMatch(AssertionError.class::isInstance);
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
        IntStream.range(0, ITEMS).forEach(item -> assertCounter(item, found[item]));
    }

    private void assertCounter(int item, int found) {
        assertThat(found)
                .as("counter of item %d", item)
                .isBetween(counters[item], counters[item] + unacknowledged[item]);
    }

    void assertCounters() {
        assertCounters(client, true);
    }

    private synchronized void assertDocuments() {
        int right = 0;
        for (Map<String, AttributeValue> found : client.scanPaginator(
                        scan -> scan.tableName(DOCUMENTS).consistentRead(true))
                .items()) {
            int item = Integer.parseInt(found.get("pk").s());
            String counter = found.get("n").n();
            assertCounter(item, Integer.parseInt(counter));
            right += found.equals(document(item, counter)) ? 1 : 0;
        }
        assertThat(right).as("correct documents").isEqualTo(ITEMS);
    }

    @Override
    public void close() {
        stopLoad();
        thread.shutdownNow();
        client.close();
    }
}
