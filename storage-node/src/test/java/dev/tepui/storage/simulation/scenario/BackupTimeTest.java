package dev.tepui.storage.simulation.scenario;

import static dev.tepui.storage.simulation.scenario.ProtectedTable.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.scenario.ProtectedTable.Kind;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a backup holds the state at its request, or fails. */
@IntegrationTest
class BackupTimeTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void shouldHoldTheStateAtTheRequestAfterOtherJobsAndAFailover(Kind kind) {
        ProtectedTable.run(directory, kind, table -> {
            String earlier = table.recovery.backUp(NAME);
            table.setOutage(true);
            table.recovery.restore(earlier, "running");
            Map<String, Map<String, JsonNode>> backups = new TreeMap<>();
            for (int backup = 0; backup < 2; backup++) {
                Map<String, JsonNode> items = table.change();
                backups.put(table.recovery.beginBackup(NAME), items);
                table.put(table.client, "damage-" + backup, "deployed");
            }
            for (SimulatedMember member : table.pool.members()) {
                member.crash();
                table.world.loop().pause(5_000);
                table.change();
                member.start();
                table.pool.awaitSettled();
            }
            table.setOutage(false);
            table.change();

            backups.forEach((arn, items) -> {
                table.recovery.awaitBackup(arn);
                assertThat(table.restore(arn)).isEqualTo(items);
                assertThat(table.recovery
                                .describeBackup(arn)
                                .at("/SourceTableDetails/ItemCount")
                                .asInt())
                        .isEqualTo(items.size());
            });
        });
    }

    @Test
    void shouldFailWithItsReasonWhenTheBacklogGrowsTooLarge() {
        ProtectedTable.run(directory, Kind.PLAIN, table -> {
            String request = "{'tableName': '%s', 'name': 'before-release', 'resource': 'uid'}".formatted(NAME);
            table.setOutage(true);
            String arn = table.client
                    .change("POST", "/v1/backups", request)
                    .expecting()
                    .text("/arn");
            table.overflow();
            table.world.await(
                    "the failure", () -> table.recovery.backupStatus(arn).equals("FAILED"));
            table.setOutage(false);
            table.recovery.awaitRecoveryPoint(NAME);

            JsonNode again = table.client
                    .change("POST", "/v1/backups", request)
                    .expecting()
                    .body();
            assertThat(again.get("status").asText()).isEqualTo("FAILED");
            assertThat(again.get("failure").asText()).contains("Check the object store");
            assertThat(table.client
                            .once("RestoreTableFromBackup", "{'BackupArn': '%s', 'TargetTableName': 'copy'}", arn)
                            .toString())
                    .contains("BackupNotFoundException", "has failed", "Check the object store");
            table.client.once("DeleteBackup", "{'BackupArn': '%s'}", arn).expecting();
        });
    }

    /** Only the first change files can undo the writes that immediately followed the request. */
    @Test
    void shouldNoticeThatTheStartOfTheUndoLogIsMissing() {
        ProtectedTable.run(directory, Kind.PLAIN, table -> {
            String arn = table.recovery.backUp(NAME);
            MemoryObjectStore bucket = table.world.buckets().bucket(table.pool.region());

            bucket.delete(bucket.names().stream()
                    .filter(name -> name.contains("-undo/0000/changes/"))
                    .sorted()
                    .findFirst()
                    .orElseThrow());

            table.world.await(
                    "the damage", () -> table.recovery.backupStatus(arn).equals("DAMAGED"));
        });
    }
}
