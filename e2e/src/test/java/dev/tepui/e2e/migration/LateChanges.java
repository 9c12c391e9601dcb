package dev.tepui.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * A cutover whose quiet period is much shorter than the delay of the source's last changes. The migration is removed
 * before they arrive.
 */
enum LateChanges {
    DELAYED_RECORDS,
    LATE_SHARDS,
    /** The member that runs the migration is killed between the cutover and the arrival of the changes. */
    FAILOVER;

    private static final long DELAY_MILLIS = 10_000;
    private static final int ITEMS = 32;

    /** Checks that the changes are applied, except those of items that the application has written meanwhile. */
    void run(MigrationPools pools, long seed) throws IOException {
        String table = "late-" + this;
        String streamArn = pools.createSourceTable(table);
        MigrationPools.load(pools.source(), table, 0, ITEMS / 2);
        try (var proxy = new DynamoDbProxy(new Upstream(pools.sourceEndpoint()), streamArn, new FaultSource(seed))) {
            proxy.releaseScans();
            declare(pools, table, proxy, "Source");
            pools.awaitStatus(table, "a verification", status -> status.has("lastVerification"));
            if (this == LATE_SHARDS) {
                proxy.stream().splitWithLateChildren(DELAY_MILLIS);
            } else {
                proxy.stream().delayRecords(DELAY_MILLIS);
            }
            MigrationPools.load(pools.source(), table, ITEMS / 2, ITEMS);
            pools.source().deleteItem(request -> request.tableName(table).key(SourceWorkload.key(0)));
            declare(pools, table, proxy, "Target");
            pools.awaitStatus(
                    table, "the cutover", status -> status.path("writable").asBoolean());
            pools.declareTarget(table, null);
            check(pools, table);
            pools.endMigration(table);
        }
    }

    private void check(MigrationPools pools, String table) {
        Set<Map<String, AttributeValue>> expected = new HashSet<>(MigrationPools.items(pools.source(), table));
        if (this == DELAYED_RECORDS) {
            try (DynamoDbClient target = pools.connectToTarget()) {
                target.putItem(request -> request.tableName(table).item(SourceWorkload.item(ITEMS - 1, 7)));
            }
            expected.removeIf(item -> isItem(item, ITEMS - 1));
        } else if (this == FAILOVER) {
            pools.killLeader();
        }
        try (DynamoDbClient target = pools.connectToTarget()) {
            MigrationPools.eventually(table + ": the late changes")
                    .untilAsserted(() -> assertThat(MigrationPools.items(target, table))
                            .hasSize(ITEMS - 1)
                            .containsAll(expected));
        }
        if (this == DELAYED_RECORDS) {
            JsonNode status = pools.awaitStatus(table, "the conflict", now -> now.has("problem"));
            assertThat(status.at("/problem/message").asText())
                    .contains("writes found: 1)", "Their stream records")
                    .doesNotContain("customer-15");
        } else {
            assertThat(pools.status(table).has("problem")).as(table).isFalse();
        }
    }

    private static boolean isItem(Map<String, AttributeValue> item, int number) {
        return item.entrySet().containsAll(SourceWorkload.key(number).entrySet());
    }

    private static void declare(MigrationPools pools, String table, DynamoDbProxy proxy, String primary) {
        String migration = MigrationPools.migration(table, proxy.url(), proxy.url(), 1, primary);
        pools.declareTarget(table, "{\"quietPeriodSeconds\":1," + migration.substring(1));
    }
}
