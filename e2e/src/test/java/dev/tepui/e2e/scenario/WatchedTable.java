package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.StreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** A table with a {@link Counters} workload and the {@link Witness}es that continuously check it. */
final class WatchedTable implements AutoCloseable {
    /** The number of acknowledged writes that shows that the pool works in its current state. */
    private static final int MANY = TestRepetition.isLong() ? 150 : 24;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * Results in 16 writes per second from eight writers. A write with a stream and an index costs 10 to 20 ms of CPU
     * across three freshly started members, so this leaves room on two cores for members that are starting.
     */
    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final int LARGE_ITEMS = 10;
    private static final AttributeValue LARGE = AttributeValue.fromS("x".repeat(300_000));

    private final TestCluster cluster;
    private final String table;
    private final DynamoDbClient client;
    private final DynamoDbStreamsClient streams;
    private final List<DynamoDbClient> clients = new ArrayList<>();
    private final Counters counters;
    private final StreamWitness stream;
    private final List<Witness> witnesses;

    /** The failed reads of the witnesses. */
    private final List<SdkException> unread = new ArrayList<>();

    /** Creates the table and starts writing, without a rate limit if slow tests are enabled. */
    WatchedTable(TestCluster cluster, String purpose) {
        this(cluster, purpose, TestRepetition.isLong() ? Duration.ZERO : INTERVAL);
    }

    /** Creates the table and starts writing, with the given interval between two writes of one writer. */
    WatchedTable(TestCluster cluster, String purpose, Duration interval) {
        this.cluster = cluster;
        table = cluster.uniqueName(purpose);
        cluster.apply(Manifests.withVectorIndex(Manifests.tableWithStreamAndIndex(table)));
        String arn = cluster.awaitReady(table).getStatus().latestStreamARN;
        client = cluster.dynamoDb();
        clients.add(client);
        streams = cluster.streams();
        counters = new Counters(client, table, interval);
        stream = new StreamWitness(new StreamReader(streams, arn), counters);
        witnesses = List.of(
                new ItemWitness(client, table, counters),
                stream,
                new IndexWitness(client, table, counters),
                new VectorWitness(cluster, client, table, counters));
    }

    /** The consumer of the stream. */
    StreamWitness stream() {
        return stream;
    }

    /** Starts a writer that uses only the member in the given zone. */
    void writeThrough(String zone) {
        DynamoDbClient member = DynamoDbClients.of(cluster.memberEndpoint(zone));
        clients.add(member);
        counters.start(member, "counter-through-" + zone);
    }

    /** A client in a zone that reads the items. */
    ReaderInZone readerIn(String zone) {
        return new ReaderInZone(cluster.memberEndpoint(zone), cluster.kubeletAddress(), table, counters);
    }

    /** Waits until many more writes have been acknowledged. */
    void awaitMoreWrites() {
        awaitWrites(MANY);
    }

    /** Waits until the given number of additional writes has been acknowledged. */
    void awaitWrites(int more) {
        int enough = counters.writes() + more;
        // The timeout applies to each step, so that it does not depend on the number of writes.
        while (counters.writes() < enough) {
            int step = Math.min(enough, counters.writes() + MANY);
            awaitThat("writes continue", () -> counters.writes() >= step);
        }
    }

    /** The write latencies since the previous call, in microseconds. */
    Histogram latencies() {
        return counters.latencies();
    }

    /** The calls of writers and witnesses that failed despite the SDK's retries. */
    List<SdkException> failures() {
        return Stream.concat(counters.failures().stream(), unread.stream()).toList();
    }

    /** Waits until the condition holds, and polls the witnesses meanwhile. */
    void awaitThat(String what, Callable<Boolean> condition) {
        awaitThat(what, PATIENCE, condition);
    }

    /** Waits until the condition holds, with the given timeout. */
    void awaitThat(String what, Duration patience, Callable<Boolean> condition) {
        await(what).pollInterval(POLL_INTERVAL).atMost(patience).until(() -> {
            for (Witness witness : witnesses) {
                reportsIt(() -> {
                    witness.poll();
                    return true;
                });
            }
            return condition.call();
        });
    }

    /** Returns the result of a witness. If its read fails, records the failure and returns false. */
    private boolean reportsIt(BooleanSupplier witness) {
        try {
            return witness.getAsBoolean();
        } catch (SdkException unavailable) {
            unread.add(unavailable);
            return false;
        }
    }

    /** Writes large items to several groups of another table, ignoring failures. */
    void writeMuch() {
        for (int i = 0; i < LARGE_ITEMS; i++) {
            AttributeValue key = AttributeValue.fromS("large-" + i);
            try {
                client.putItem(
                        request -> request.tableName(TestCluster.FIRST_TABLE).item(Map.of("pk", key, "value", LARGE)));
            } catch (SdkException e) {
                // A leader is failing; the next call may find another one.
                continue;
            }
        }
    }

    /** Stops the writers and checks all witnesses. Call it after the pool has recovered. */
    void assertNoAnomalies() throws InterruptedException {
        awaitMoreWrites();
        counters.stop();
        cluster.apply(Manifests.withVectorIndex(Manifests.tableWithIndexAlone(table)));
        for (Witness witness : witnesses) {
            await(witness.getClass().getSimpleName() + " has seen all")
                    .atMost(PATIENCE)
                    .until(() -> reportsIt(witness::hasSeenAll));
            witness.assertRight();
        }
        System.out.println(table + ": " + counters.writes() + " writes acknowledged");
        cluster.delete(table);
    }

    @Override
    public void close() {
        counters.close();
        streams.close();
        for (DynamoDbClient each : clients) {
            each.close();
        }
    }
}
