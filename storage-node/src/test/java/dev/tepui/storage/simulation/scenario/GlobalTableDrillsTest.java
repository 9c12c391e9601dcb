package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drills in which one region loses, deletes, restores or changes its replica of a global table. */
@IntegrationTest
class GlobalTableDrillsTest {
    private static final String TABLE = Region.TABLE;

    @TempDir
    private Path directory;

    @Test
    void shouldKeepAWipedReplicaClosedUntilItIsFilled() {
        runJoined((here, there) -> {
            here.put("kept", "1").expecting();
            Runnable heal = here.world().partitionRegions();
            there.put("discarded", "1").expecting();
            there.delete(true).expecting();
            there.awaitDescription("ResourceNotFoundException");

            there.declare("", here, there);
            there.awaitDescription("has not responded");
            assertRejectsRequests(there);

            heal.run();
            there.awaitActive();
            assertThat(there.items()).isEqualTo(here.items()).containsOnlyKeys("kept");
        });
    }

    @Test
    void shouldDeleteAReplicaOnlyAfterItsWritesAreReplicated() {
        runJoined((here, there) -> {
            Runnable heal = here.world().partitionRegions();
            there.put("unsent", "1").expecting();

            assertThat(there.pool()
                            .client()
                            .once("DeleteTable", "{'TableName': '%s'}", TABLE)
                            .toString())
                    .contains("ResourceInUseException", "tepui.dev/discard-unreplicated-writes");
            assertThat(there.delete(false).status()).isEqualTo(409);

            heal.run();
            here.world().await("the deletion", () -> there.delete(false).isSuccess());
            here.awaitDescription("has no table of that name");
            here.tables().updateReplicas(TABLE, "Create", there.pool()).expecting();
            there.awaitActive();
            assertThat(there.items()).containsOnlyKeys("unsent");
        });
    }

    @Test
    void shouldCatchUpAReplicaWhoseDeletionIsUndone() {
        runJoined((here, there) -> {
            here.put("changed", "old").expecting();
            here.put("deleted", "old").expecting();
            here.tables().awaitEqual(TABLE, there.pool());
            String id = there.deletions().keep(TABLE);
            here.awaitDescription("ARCHIVED");
            here.put("changed", "new").expecting();
            here.pool()
                    .client()
                    .once("DeleteItem", "{'TableName': '%s', 'Key': {'pk': {'S': 'deleted'}}}", TABLE)
                    .expecting();
            for (int days = 0; days < 3; days++) {
                here.world().loop().leap(Duration.ofDays(2));
                here.world().loop().pause(15_000);
            }

            there.deletions().undo(id).expecting();
            there.put("added", "new").expecting();

            here.tables().awaitEqual(TABLE, there.pool());
            assertThat(there.items()).isEqualTo(Map.of("changed", "new", "added", "new"));
            here.awaitDescription("\"ReplicaStatus\":\"ACTIVE\"");
        });
    }

    @Test
    void shouldRejoinAGlobalTableThatWasDeletedInAllRegions() {
        runJoined((here, there) -> {
            there.put("first", "1").expecting();
            String thereId = there.deletions().keep(TABLE);
            here.put("unsent", "1").expecting();
            String hereId = here.deletions().keep(TABLE);

            there.deletions().undo(thereId).expecting();
            there.put("alone", "1").expecting();
            there.awaitDescription("ARCHIVED");
            here.deletions().undo(hereId).expecting();

            assertThat(here.tables().awaitEqual(TABLE, there.pool())).containsOnlyKeys("first", "unsent", "alone");
        });
    }

    @Test
    void shouldNeverMergeARestoredReplicaIntoAHealthyOne() {
        runJoined((here, there) -> {
            there.put("changed", "old").expecting();
            String backup = there.recovery().backUp(TABLE);
            here.world().await("the deletion", () -> there.delete(false).isSuccess());
            there.awaitDescription("ResourceNotFoundException");
            here.put("changed", "new").expecting();
            here.put("added", "new").expecting();

            there.declare(", 'restoreFrom': {'backupArn': '" + backup + "'}", here, there);
            there.awaitDescription("are never merged");
            here.awaitDescription("are never merged");
            assertRejectsRequests(there);

            there.declare("");
            there.awaitActive();
            assertThat(there.items()).isEqualTo(Map.of("changed", "old"));
            assertThat(here.items()).isEqualTo(Map.of("changed", "new", "added", "new"));
        });
    }

    @Test
    void shouldRestoreAllRegionsInPlace() {
        runJoined((here, there) -> {
            here.put("balance", "100").expecting();
            String backup = here.recovery().backUp(TABLE);
            there.put("balance", "0").expecting();
            there.put("garbage", "1").expecting();
            here.tables().awaitEqual(TABLE, there.pool());

            here.recovery().restoreInPlace(TABLE, "'backupArn': '" + backup + "'");
            here.put("here", "1").expecting();
            here.tables().awaitEqual(TABLE, there.pool());
            there.put("there", "1").expecting();

            here.tables().awaitEqual(TABLE, there.pool());
            assertThat(here.items()).isEqualTo(Map.of("balance", "100", "here", "1", "there", "1"));
        });
    }

    @Test
    void shouldKeepAnIndexAndATimeToLiveThatWereSetInDifferentRegions() {
        Region.runTwo(directory, (here, there) -> {
            here.tables().create(TABLE);
            here.tables().addReplica(TABLE, there.pool());
            Runnable heal = here.world().partitionRegions();
            String create = "{'Create': " + NewTable.index("by-v", "v", "ALL") + "}";
            here.tables()
                    .change(
                            "UpdateTable",
                            "{'TableName': '%s', 'AttributeDefinitions': [%s], 'GlobalSecondaryIndexUpdates': [%s]}"
                                    .formatted(TABLE, NewTable.attribute("v"), create));
            there.tables().enableExpiry(TABLE);
            here.put("here", "1").expecting();
            there.put("there", "1").expecting();

            heal.run();

            assertThat(here.tables().awaitEqual(TABLE, there.pool())).containsOnlyKeys("here", "there");
            for (Region region : List.of(here, there)) {
                region.awaitDescription("by-v");
                region.tables().checkIndexes(TABLE);
                region.world()
                        .await(
                                "the time to live",
                                () -> region.tables()
                                        .state(TABLE)
                                        .at("/timeToLive/attributeName")
                                        .asText()
                                        .equals("expires"));
            }
        });
    }

    @Test
    void shouldSendEachWriteToOneLocalSinkAndReportItsOriginToTheOthers() {
        Region.runTwo(directory, (here, there) -> {
            String sinks = ", 'streamSinks': [{'name': 'all', 'url': 'http://all/'}, "
                    + "{'name': 'local', 'url': 'http://local/', 'localWritesOnly': true}]";
            here.declare(sinks);
            here.awaitActive();
            here.put("before", "1").expecting();
            here.declare(sinks, there);
            there.declare(sinks, here);
            there.awaitActive();
            there.put("there", "1").expecting();

            here.world().loop().pause(5_000);

            assertThat(events(here, "local"))
                    .containsExactlyInAnyOrder("before us-east-1 us-east-1 false", "there eu-west-1 eu-west-1 false");
            assertThat(events(here, "all"))
                    .containsExactlyInAnyOrder(
                            "before us-east-1 us-east-1 false",
                            "before eu-west-1 us-east-1 true",
                            "there eu-west-1 eu-west-1 false",
                            "there us-east-1 eu-west-1 true");
        });
    }

    /** Both regions get the same manifest at the same time. */
    private void runJoined(BiConsumer<Region, Region> script) {
        Region.runTwo(directory, (here, there) -> {
            List.of(here, there).forEach(region -> region.declare("", here, there));
            for (Region region : List.of(here, there)) {
                region.awaitActive();
                region.awaitDescription("\"ReplicaStatus\":\"ACTIVE\"");
            }
            script.accept(here, there);
        });
    }

    private static void assertRejectsRequests(Region region) {
        assertThat(region.tables().describe(TABLE).text("/Table/TableStatus")).isEqualTo("CREATING");
        assertThat(region.put("balance", "0").error()).isEqualTo("ResourceNotFoundException");
        assertThat(region.pool()
                        .client()
                        .once("Scan", "{'TableName': '%s'}", TABLE)
                        .error())
                .isEqualTo("ResourceNotFoundException");
    }

    /** Returns the key, the sending region, the origin and whether it was replicated, for each event. */
    private static List<String> events(Region any, String sink) {
        return any.world().receiver().handler(sink).events().stream()
                .map(event -> Stream.of("/partitionkey", "/data/awsRegion", "/tepuioriginregion", "/tepuireplicated")
                        .map(pointer -> event.at(pointer).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
