package dev.tepui.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The migration of one table under a seeded workload and seeded faults. Its methods are the steps, in order. */
final class MigrationRun implements AutoCloseable {
    /** What happens to the source's stream. */
    enum Stream {
        /** The proxy serves it, with every fault but trimming. */
        COMPLETE,
        /** The proxy also trims unread records. */
        TRIMMED,
        /** The proxy also removes unread shards. */
        VANISHED,
        /** The source pool serves it, and splits a group. */
        DIRECT
    }

    private static final int SEGMENTS = 2;
    private static final int FIRST_LOST_ITEM = 10_000;
    private static final int LOST_ITEMS = 20;
    /** Within the default quiet period, including the time in which the proxy reads the real stream. */
    private static final int DELAY_MAX_MILLIS = 9_000;

    private final MigrationPools pools;
    private final Stream stream;
    private final String table;
    private final FaultSource faults;
    private final DynamoDbProxy proxy;
    private final SourceWorkload workload;
    private JsonNode verification;

    /** Creates the source table, starts its workload, and declares the migration. */
    MigrationRun(MigrationPools pools, String name, long seed, Stream stream) throws IOException {
        this.pools = pools;
        this.stream = stream;
        table = name + "-" + seed + "-" + stream;
        faults = new FaultSource(seed);
        String streamArn = pools.createSourceTable(table);
        MigrationPools.load(pools.source(), table, 0, SourceWorkload.INITIAL_ITEMS);
        proxy = new DynamoDbProxy(new Upstream(pools.sourceEndpoint()), streamArn, faults);
        workload = new SourceWorkload(pools.source(), table, seed);
        declare("Source");
    }

    private void declare(String primary) {
        String streams = stream == Stream.DIRECT ? pools.sourceEndpoint().toString() : proxy.url();
        pools.declareTarget(table, MigrationPools.migration(table, proxy.url(), streams, SEGMENTS, primary));
    }

    void awaitPartialCopy() {
        JsonNode status = pools.awaitStatus(
                table,
                "copied items and applied changes",
                now -> now.path("itemsCopied").asLong() > 0
                        && now.path("changesApplied").asLong() > 0);
        assertThat(status.path("phase").asText()).isEqualTo("Copying");
    }

    void continueCopy() {
        proxy.releaseScans();
    }

    /** A repair would hide a change that the copy or the follower has lost. */
    void awaitVerificationWithoutRepairs() {
        verification = pools.awaitStatus(table, "a verification", now -> now.has("lastVerification"))
                .get("lastVerification");
        assertThat(verification.get("itemsCompared").asLong()).as(table).isPositive();
        assertThat(verification.get("repaired").asLong())
                .as("%s: %s", table, verification)
                .isZero();
    }

    private boolean hasGap() {
        return stream == Stream.TRIMMED || stream == Stream.VANISHED;
    }

    void loseChanges() {
        if (hasGap()) {
            proxy.stream()
                    .lose(
                            () -> MigrationPools.load(
                                    pools.source(), table, FIRST_LOST_ITEM, FIRST_LOST_ITEM + LOST_ITEMS),
                            stream == Stream.VANISHED);
        }
    }

    /** The count of repairs proves nothing here, because it omits those that a change of the leader interrupted. */
    void awaitRepair() {
        if (hasGap()) {
            JsonNode first = verification;
            verification = pools.awaitStatus(
                            table,
                            "the verification after the gap",
                            now -> now.has("lastVerification")
                                    && !now.get("lastVerification").equals(first))
                    .get("lastVerification");
            try (DynamoDbClient target = pools.connectToTarget()) {
                assertThat(MigrationPools.items(target, table))
                        .as("%s: the items whose changes were lost", table)
                        .containsAll(IntStream.range(FIRST_LOST_ITEM, FIRST_LOST_ITEM + LOST_ITEMS)
                                .mapToObj(this::sourceItem)
                                .toList());
            }
        }
        workload.stopExpiringItems();
    }

    private Map<String, AttributeValue> sourceItem(int number) {
        return pools.source()
                .getItem(request ->
                        request.tableName(table).key(SourceWorkload.key(number)).consistentRead(true))
                .item();
    }

    void awaitAllFaults() {
        Set<Fault> expected = EnumSet.of(Fault.THROTTLED_TABLE, Fault.SHUFFLED_SET);
        if (stream != Stream.DIRECT) {
            expected = EnumSet.complementOf(EnumSet.of(Fault.TRIMMED_RECORDS, Fault.VANISHED_SHARD));
        }
        if (hasGap()) {
            expected.add(stream == Stream.TRIMMED ? Fault.TRIMMED_RECORDS : Fault.VANISHED_SHARD);
        }
        Set<Fault> all = expected;
        MigrationPools.eventually(table + ": all faults")
                .untilAsserted(() -> assertThat(faults.counts().keySet()).containsAll(all));
        workload.awaitExpiry();
    }

    /** Waits for a small lag, as the manual advises, then delays the last changes, stops the writes and cuts over. */
    void cutOver() throws ExecutionException, InterruptedException {
        long applied = pools.status(table).path("changesApplied").asLong();
        pools.awaitStatus(
                table,
                "a small lag",
                now -> now.path("changesApplied").asLong() > applied
                        && now.path("lagSeconds").asLong(Long.MAX_VALUE) <= 4);
        long delayMillis = faults.random().nextInt(DELAY_MAX_MILLIS);
        proxy.stream().splitWithLateChildren(delayMillis);
        proxy.stream().delayRecords(delayMillis);
        MigrationPools.load(pools.source(), table, FIRST_LOST_ITEM + LOST_ITEMS, FIRST_LOST_ITEM + 2 * LOST_ITEMS);
        long lastWriteNanos = workload.stop();
        declare("Target");
        JsonNode status = pools.awaitStatus(
                table, "the cutover", now -> now.path("writable").asBoolean());
        System.out.printf(
                "%s: the cutover ended %d ms after the last of %d writes; faults: %s%n",
                table, (System.nanoTime() - lastWriteNanos) / 1_000_000, workload.writes(), faults.counts());
        assertThat(status.get("lastVerification"))
                .as("%s: no further verification", table)
                .isEqualTo(verification);
    }

    void assertTargetEqualsSource() {
        Set<Map<String, AttributeValue>> expected = MigrationPools.items(pools.source(), table);
        try (DynamoDbClient target = pools.connectToTarget()) {
            assertThat(MigrationPools.items(target, table))
                    .as(table)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(expected);
            target.putItem(request -> request.tableName(table).item(SourceWorkload.item(0, 0)));
        }
        assertThat(proxy.denied()).as(table).isEmpty();
        pools.endMigration(table);
    }

    @Override
    public void close() {
        workload.close();
        proxy.close();
    }
}
