package dev.tepui.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.Select;

/** Prints the rate of a migration's copy beside that of loading the same items with the SDK's BatchWriteItem. */
@Slow
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class CopyRateTest {
    private static final int COPIED_ITEMS = Integer.getInteger("items", 100_000);
    private static final int COPY_THREADS = 8;

    /** The first round warms up both paths. The source pool and the loading client share the target's CPUs. */
    @Test
    void shouldReportTheCopyRateBesideBatchWriteItem(@TempDir Path directory) throws Exception {
        try (MigrationPools pools = new MigrationPools(directory, List.of())) {
            measure(pools);
        }
    }

    private static void measure(MigrationPools pools) throws Exception {
        String source = "rate";
        String endpoint = pools.sourceEndpoint().toString();
        pools.createSourceTable(source);
        load(pools.source(), source);
        try (DynamoDbClient target = pools.connectToTarget()) {
            for (int round = 1; round <= 2; round++) {
                String loaded = "loaded-" + round;
                pools.declareTarget(loaded, null);
                target.waiter().waitUntilTableExists(table -> table.tableName(loaded), DynamoDbClients::pollQuickly);
                long started = System.nanoTime();
                load(target, loaded);
                long loadRate = rate(started);

                String copied = "copied-" + round;
                started = System.nanoTime();
                pools.declareTarget(
                        copied, MigrationPools.migration(source, endpoint, endpoint, COPY_THREADS, "Source"));
                pools.awaitStatus(
                        copied, "the copy", now -> now.path("segmentsDone").asInt() == COPY_THREADS);
                long copyRate = rate(started);
                started = System.nanoTime();
                JsonNode status = pools.awaitStatus(copied, "a verification", now -> now.has("lastVerification"));
                System.out.printf(
                        "round %d, %d items, in items/s: BatchWriteItem %d, copy %d, verification %d%n",
                        round, COPIED_ITEMS, loadRate, copyRate, rate(started));

                assertThat(status.at("/lastVerification/repaired").asLong()).isZero();
                assertThat(count(target, copied))
                        .isEqualTo(count(target, loaded))
                        .isEqualTo(COPIED_ITEMS);
            }
        }
    }

    private static void load(DynamoDbClient client, String table) throws Exception {
        Concurrently.forEach(
                IntStream.range(0, COPY_THREADS).boxed().toList(),
                part -> MigrationPools.load(
                        client, table, COPIED_ITEMS * part / COPY_THREADS, COPIED_ITEMS * (part + 1) / COPY_THREADS));
    }

    private static long rate(long startedNanos) {
        return COPIED_ITEMS * 1_000_000_000L / (System.nanoTime() - startedNanos);
    }

    private static int count(DynamoDbClient client, String table) {
        return client
                .scanPaginator(
                        request -> request.tableName(table).consistentRead(true).select(Select.COUNT))
                .stream()
                .mapToInt(page -> page.count())
                .sum();
    }
}
