package dev.tepui.storage.simulation.scenario;

import static dev.tepui.storage.simulation.scenario.ProtectedTable.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.scenario.ProtectedTable.Kind;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a whole pool on buckets that reject overwrites and deletions. */
@IntegrationTest
class LockedBucketTest {
    @Test
    void shouldBackUpExportAndRestoreAfterRestarts(@TempDir Path directory) {
        ProtectedTable.run(directory, Kind.PLAIN, table -> {
            table.world.buckets().lock();
            String deleted = table.recovery.backUp(NAME);
            table.client.once("DeleteBackup", "{'BackupArn': '%s'}", deleted).expecting();
            for (SimulatedMember member : table.pool.members()) {
                member.crash();
                table.world.loop().pause(5_000);
                table.change();
                member.start();
                table.pool.awaitSettled();
            }
            Map<String, JsonNode> items = table.change();

            assertThat(table.restore(table.recovery.backUp(NAME))).isEqualTo(items);
            assertThat(table.restore(table.recovery.awaitRecoveryPoint(NAME))).isEqualTo(items);
            for (int export = 0; export < 2; export++) {
                assertThat(export(table).path("ItemCount").asInt()).isEqualTo(items.size());
            }
            JsonNode store = table.pool.admin("GET", "/v1/status", "").body().get("objectStore");
            assertThat(store.hasNonNull("failure")).as(store.toString()).isFalse();
        });
    }

    private static JsonNode export(ProtectedTable table) {
        String arn = table.client
                .once(
                        "ExportTableToPointInTime",
                        "{'TableArn': '%s', 'S3Bucket': 'files'}",
                        table.client.account().tableArn(NAME))
                .expecting()
                .text("/ExportDescription/ExportArn");
        return table.world.await(
                "the export",
                () -> table.client
                        .once("DescribeExport", "{'ExportArn': '%s'}", arn)
                        .body()
                        .get("ExportDescription"),
                export -> export.path("ExportStatus").asText().equals("COMPLETED"));
    }
}
