package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.e2e.process.Terraform;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Tests that a global table that is written in two regions converges, whatever happens between the regions. */
@ExtendWith(SharedRegions.class)
class RegionsTest {
    private static final String HERE = TwoRegions.HERE;
    private static final String THERE = TwoRegions.THERE;
    /** The number of writes per region in each phase of a test. */
    private static final int WRITES = TestRepetition.isLong() ? 200 : 60;

    /** The minimum duration of a network partition. */
    private static final Duration CUT = TestRepetition.isLong() ? Duration.ofMinutes(1) : Duration.ZERO;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Slow
    @ClusterTest
    void shouldShowInOneRegionWhatWasWrittenInTheOther(TwoRegions regions) {
        String table = regions.createTable("filled");
        regions.put(HERE, table, "before", "1");
        regions.addReplica(table);

        regions.awaitValue(THERE, table, "before", "1");
        regions.put(HERE, table, "here", "2");
        regions.put(THERE, table, "there", "3");
        regions.awaitValue(THERE, table, "here", "2");
        regions.awaitValue(HERE, table, "there", "3");
        regions.put(THERE, table, "before", "4");
        regions.awaitValue(HERE, table, "before", "4");
        regions.client(THERE)
                .deleteItem(request -> request.tableName(table).key(Map.of("pk", AttributeValue.fromS("here"))));
        regions.awaitValue(HERE, table, "here", null);
    }

    @Slow
    @ClusterTest
    void shouldReportTheRegionsOfATableToSdks(TwoRegions regions) {
        String table = regions.createTable("described");
        TableDescription single = regions.describe(HERE, table);
        assertThat(single.hasReplicas()).isFalse();
        assertThat(single.globalTableVersion()).isNull();

        regions.addReplica(table);

        for (String region : JoinedPools.REGIONS) {
            TableDescription shared = regions.describe(region, table);
            assertThat(shared.globalTableVersion()).isEqualTo("2019.11.21");
            assertThat(shared.streamSpecification().streamViewType()).isEqualTo(StreamViewType.NEW_AND_OLD_IMAGES);
            assertThat(shared.tableArn()).contains(region);
        }
        assertThatThrownBy(() -> regions.addReplica(table))
                .isInstanceOf(DynamoDbException.class)
                .hasMessageContaining("because one or more replicas already existed as tables.");
    }

    @ClusterTest
    @SystemTest
    void shouldLoseNothingWhenRegionsArePartitionedAndAMemberKilled(TwoRegions regions) throws InterruptedException {
        String table = regions.createGlobalTable("cut");
        long seed = Long.getLong("tepui.seed", ThreadLocalRandom.current().nextLong());
        System.out.println("writes of " + table + ": -Dtepui.seed=" + seed);
        Random random = new Random(seed);
        String hurt = JoinedPools.REGIONS.get(random.nextInt(JoinedPools.REGIONS.size()));
        int member = random.nextInt(regions.endpoints(hurt).size());
        try (RegionalWrites writes = new RegionalWrites(regions, table, seed)) {
            writes.awaitMore(WRITES);
            regions.pools().partition();
            Instant mended = Instant.now().plus(CUT);
            writes.awaitMore(WRITES);
            regions.pools().killMember(hurt, member);
            writes.awaitMore(WRITES);
            await().atMost(CUT.plus(PATIENCE)).until(() -> Instant.now().isAfter(mended));
            regions.pools().heal();
            writes.awaitMore(WRITES);
            writes.stop();

            Map<String, Map<String, AttributeValue>> items = regions.awaitEqual(table);
            writes.assertNothingLost(items);
            assertStreamsAreComplete(regions, table, writes, items);
        } finally {
            regions.pools().heal();
            regions.pools().pool(hurt).awaitReady(member);
        }
    }

    private static void assertStreamsAreComplete(
            TwoRegions regions, String table, RegionalWrites writes, Map<String, Map<String, AttributeValue>> items) {
        Map<String, StreamedValues> reported = new HashMap<>();
        for (String region : JoinedPools.REGIONS) {
            StreamedValues values = new StreamedValues(regions.stream(region, table));
            await().atMost(PATIENCE).until(() -> values.endWith(items));
            reported.put(region, values);
        }
        for (String region : JoinedPools.REGIONS) {
            StreamedValues home = reported.get(region);
            writes.acknowledgedOnlyIn(region).forEach((key, values) -> {
                home.assertContains(key, values);
                reported.values().forEach(other -> other.assertIsPartOf(home, key));
            });
        }
    }

    @Slow
    @ClusterTest
    void shouldDeleteExpiredItemsInAllRegions(TwoRegions regions) {
        String table = regions.createGlobalTable("expiring");
        regions.client(HERE)
                .updateTimeToLive(request -> request.tableName(table)
                        .timeToLiveSpecification(
                                wanted -> wanted.attributeName("expires").enabled(true)));
        regions.put(THERE, table, "stays", "1");
        long past = Instant.now().minusSeconds(60).getEpochSecond();
        regions.client(THERE)
                .putItem(request -> request.tableName(table)
                        .item(Map.of(
                                "pk",
                                AttributeValue.fromS("goes"),
                                "value",
                                AttributeValue.fromS("2"),
                                "expires",
                                AttributeValue.fromN(Long.toString(past)))));

        await().atMost(PATIENCE).until(() -> regions.items(HERE, table).keySet().equals(Set.of("stays")));
        assertThat(regions.awaitEqual(table)).containsOnlyKeys("stays");
    }

    @Slow
    @ClusterTest
    void shouldBackfillARecreatedTable(TwoRegions regions) {
        String table = regions.createGlobalTable("anew");
        regions.put(HERE, table, "a", "1");
        regions.put(THERE, table, "b", "2");
        regions.awaitEqual(table);
        regions.deleteReplica(table);
        regions.client(HERE)
                .deleteItem(request -> request.tableName(table).key(Map.of("pk", AttributeValue.fromS("a"))));
        regions.put(HERE, table, "c", "3");

        regions.addReplica(table);

        assertThat(regions.awaitEqual(table)).containsOnlyKeys("b", "c");
    }

    @SystemTest
    @ClusterTest
    void shouldCatchUpWhenTheDeletionOfAReplicaIsUndone(TwoRegions regions) {
        String name = "undone-" + System.nanoTime();
        try (Receiver ofHere = new Receiver();
                Receiver ofThere = new Receiver()) {
            DeclaredTable here = new DeclaredTable(regions.pools().pool(HERE), regions.client(HERE), name, ofHere);
            DeclaredTable there = new DeclaredTable(regions.pools().pool(THERE), regions.client(THERE), name, ofThere);
            here.declare("{\"RegionName\": \"" + THERE + "\"}");
            there.declare("{\"RegionName\": \"" + HERE + "\"}");
            String hereId = here.awaitActive();
            String thereId = there.awaitActive();
            here.put(1);
            there.put(2);
            here.awaitItems(2);

            here.deleteAndKeep();
            there.put(3);
            here.undoDeletion(hereId);
            here.awaitItems(3);

            // One commit prunes the table in both regions.
            here.deleteAndKeep();
            there.deleteAndKeep();
            here.requestUndo(hereId);
            there.undoDeletion(thereId);
            here.awaitActive();
            here.put(4);
            there.put(5);
            here.awaitItems(5);
            there.awaitItems(5);
        }
    }

    @SystemTest
    @Slow
    @ClusterTest
    void shouldApplyATableOfTwoRegionsByTerraform(TwoRegions regions, @TempDir Path directory) throws IOException {
        String table = "terraform-" + System.nanoTime();
        Terraform terraform = new Terraform(
                directory,
                "replica.tf",
                Map.of("endpoint", regions.endpoints(HERE).getFirst().toString(), "table", table));

        terraform.run("apply", "-auto-approve").ok().shows("1 added");
        terraform.planShowsNothing();
        regions.put(HERE, table, "a", "1");
        regions.awaitValue(THERE, table, "a", "1");
        terraform.run("destroy", "-auto-approve").ok().shows("1 destroyed");

        for (String region : JoinedPools.REGIONS) {
            regions.client(region)
                    .waiter()
                    .waitUntilTableNotExists(gone -> gone.tableName(table), DynamoDbClients::pollQuickly);
        }
    }
}
