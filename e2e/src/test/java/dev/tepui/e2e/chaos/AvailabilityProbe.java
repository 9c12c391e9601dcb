package dev.tepui.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Measures outages with small writes and strongly consistent reads through the healthy members. Each key is probed on
 * its own, so that the other groups cannot hide the outage of one. Thread-safe.
 */
final class AvailabilityProbe implements AutoCloseable {
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(15);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** Enough to have a key in every group. */
    private static final int KEYS = 12;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(KEYS);
    private final Map<String, Long> servedAtNanos = new ConcurrentHashMap<>();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private final ChaosPool pool;
    private final String table;
    private volatile String lastError = "none";

    AvailabilityProbe(ChaosPool pool, String table) {
        this.pool = pool;
        this.table = table;
        for (int i = 0; i < KEYS; i++) {
            String key = "probe-" + i;
            AtomicInteger turn = new AtomicInteger(i);
            servedAtNanos.put(key, System.nanoTime());
            threads.scheduleWithFixedDelay(
                    () -> probe(key, turn.incrementAndGet()), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void probe(String key, int turn) {
        List<URI> members = pool.healthyMembers();
        DynamoDbClient client = pool.client(members.get(turn % members.size()));
        Map<String, AttributeValue> item = Map.of("pk", AttributeValue.fromS(key));
        try {
            client.putItem(request -> request.tableName(table).item(item));
            client.getItem(request -> request.tableName(table).key(item).consistentRead(true));
            servedAtNanos.put(key, System.nanoTime());
        } catch (SdkException e) {
            lastError = e.getMessage();
        }
    }

    /** Fails if a key has been unavailable for too long while two members were healthy. */
    void assertAvailable() {
        long outageNanos = System.nanoTime() - Math.max(oldestNanos(), pool.healthyQuorumSinceNanos());
        longestNanos.accumulate(outageNanos);
        assertThat(Duration.ofNanos(outageNanos))
                .withFailMessage("An outage has exceeded %s. The last error was: %s", OUTAGE_MAX, lastError)
                .isLessThanOrEqualTo(OUTAGE_MAX);
    }

    /** Waits until every key has been served again. */
    void awaitService() {
        long now = System.nanoTime();
        await("every key is served").atMost(OUTAGE_MAX.multipliedBy(2)).until(() -> oldestNanos() > now);
    }

    /** Returns the longest outage since the previous call. */
    Duration takeLongestOutage() {
        return Duration.ofNanos(longestNanos.getThenReset());
    }

    private long oldestNanos() {
        return Collections.min(servedAtNanos.values());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
