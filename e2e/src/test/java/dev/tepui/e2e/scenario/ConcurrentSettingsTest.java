package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.pool.JoinedPools;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexDescription;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.IndexStatus;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** Two regions change different settings of a global table at the same time. */
@ExtendWith(SharedRegions.class)
class ConcurrentSettingsTest {
    private static final String INDEX = "by-value";
    private static final int WRITES = 20;

    @ClusterTest
    void shouldKeepAnIndexAndATimeToLiveThatWereSetInDifferentRegions(TwoRegions regions) throws InterruptedException {
        String table = regions.createGlobalTable("settings");
        try (RegionalWrites writes = new RegionalWrites(regions, table, 1)) {
            // The partition makes the two changes concurrent.
            regions.pools().partition();
            createIndex(regions, table);
            regions.client(TwoRegions.THERE)
                    .updateTimeToLive(request -> request.tableName(table)
                            .timeToLiveSpecification(
                                    wanted -> wanted.attributeName("expires").enabled(true)));
            writes.awaitMore(WRITES);
            writes.stop();
            regions.pools().heal();
            Instant mended = Instant.now();

            await().atMost(TwoRegions.PATIENCE)
                    .untilAsserted(() -> JoinedPools.REGIONS.forEach(region -> assertSettings(regions, region, table)));
            System.out.println("settings converged after " + Duration.between(mended, Instant.now()));

            Map<String, Map<String, AttributeValue>> items = regions.awaitEqual(table);
            writes.assertNothingLost(items);
            for (String region : JoinedPools.REGIONS) {
                await().atMost(TwoRegions.PATIENCE)
                        .untilAsserted(() ->
                                assertThat(indexedKeys(regions, region, table)).isEqualTo(items.keySet()));
            }
        } finally {
            regions.pools().heal();
        }
    }

    private static void createIndex(TwoRegions regions, String table) {
        KeySchemaElement key = KeySchemaElement.builder()
                .attributeName("value")
                .keyType(KeyType.HASH)
                .build();
        regions.client(TwoRegions.HERE)
                .updateTable(request -> request.tableName(table)
                        .attributeDefinitions(AttributeDefinition.builder()
                                .attributeName("value")
                                .attributeType(ScalarAttributeType.S)
                                .build())
                        .globalSecondaryIndexUpdates(GlobalSecondaryIndexUpdate.builder()
                                .create(index -> index.indexName(INDEX)
                                        .keySchema(key)
                                        .projection(all -> all.projectionType(ProjectionType.ALL)))
                                .build()));
    }

    private static void assertSettings(TwoRegions regions, String region, String table) {
        assertThat(regions.describe(region, table).globalSecondaryIndexes())
                .as("indexes in %s", region)
                .extracting(GlobalSecondaryIndexDescription::indexName, GlobalSecondaryIndexDescription::indexStatus)
                .containsExactly(tuple(INDEX, IndexStatus.ACTIVE));
        assertThat(regions.client(region)
                        .describeTimeToLive(request -> request.tableName(table))
                        .timeToLiveDescription()
                        .attributeName())
                .as("time to live in %s", region)
                .isEqualTo("expires");
    }

    private static Set<String> indexedKeys(TwoRegions regions, String region, String table) {
        return regions
                .client(region)
                .scanPaginator(request -> request.tableName(table).indexName(INDEX))
                .items()
                .stream()
                .map(item -> item.get("pk").s())
                .collect(Collectors.toSet());
    }
}
