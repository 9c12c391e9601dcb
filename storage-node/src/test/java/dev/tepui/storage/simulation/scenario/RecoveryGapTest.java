package dev.tepui.storage.simulation.scenario;

import static dev.tepui.storage.simulation.scenario.ProtectedTable.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.scenario.ProtectedTable.Kind;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the recovery window after the object store has failed until the archive's backlog reached its limit. */
@IntegrationTest
class RecoveryGapTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void shouldKeepAllRecoveryPointsOutsideRepeatedOutages(Kind kind) {
        ProtectedTable.run(directory, kind, table -> {
            Map<Long, Map<String, JsonNode>> points = new TreeMap<>();
            for (int outage = 0; outage < 2; outage++) {
                Map<String, JsonNode> before = table.change();
                table.recovery.awaitRecoveryPoint(NAME);
                table.setOutage(true);
                table.world.loop().pause(2_000);
                table.change();
                table.overflow();
                long last = window(table, "Latest");
                points.put(last, before);
                table.world.await(
                        "the reason",
                        () -> state(table).path("failure").asText().contains("the connection was reset"));

                table.change();
                table.setOutage(false);
                table.recovery.awaitRecoveryPoint(NAME);
                checkGap(table, state(table).get("gaps").get(outage), last);
            }
            Map<String, JsonNode> after = table.change();
            points.put(table.recovery.awaitRecoveryPoint(NAME), after);

            // Garbage collection and retention run meanwhile.
            for (int day = 0; day < 2; day++) {
                table.world.loop().leap(Duration.ofDays(1));
                table.recovery.awaitRecoveryPoint(NAME);
            }

            points.forEach((second, items) -> assertThat(table.restore(second)).isEqualTo(items));
            assertThat(state(table).path("failure").asText()).isEmpty();
        });
    }

    private static void checkGap(ProtectedTable table, JsonNode gap, long lastBefore) {
        long from = gap.get("from").asLong();
        assertThat(from).isEqualTo(lastBefore + 1);
        assertThat(window(table, "Earliest")).isEqualTo(gap.get("until").asLong());
        assertThat(table.recovery.rejectedRestore(NAME, from)).contains("an outage of the object store");
        Response export = table.client.once(
                "ExportTableToPointInTime",
                "{'TableArn': '%s', 'S3Bucket': 'files', 'ExportTime': %d}",
                table.client.account().tableArn(NAME),
                from);
        assertThat(export.toString()).contains("InvalidExportTimeException", "an outage of the object store");
    }

    /** Until it has a full copy of its own, a new group needs its parent's changes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportOnlyRestorablePointsAfterASplitDuringTheOutage(boolean splitsFirst) {
        ProtectedTable.run(directory, Kind.PLAIN, table -> {
            Map<String, JsonNode> before = table.change();
            long second = table.recovery.awaitRecoveryPoint(NAME);
            table.setOutage(true);
            table.change();
            if (splitsFirst) {
                table.split(0);
                table.overflow();
            } else {
                table.overflow();
                table.split(0);
            }
            Map<String, JsonNode> after = table.change();
            table.world.loop().pause(2_000);
            table.setOutage(false);
            table.recovery.awaitRecoveryPoint(NAME);

            assertThat(table.restore(window(table, "Earliest"))).isEqualTo(after);
            assertThat(table.restore(second)).isEqualTo(before);
        });
    }

    @Test
    void shouldKeepBothSidesOfTheGapWhenTheTableIsDeletedDuringTheOutage() {
        ProtectedTable.run(directory, Kind.PLAIN, table -> {
            Map<String, JsonNode> before = table.change();
            long second = table.recovery.awaitRecoveryPoint(NAME);
            table.setOutage(true);
            table.overflow();
            Map<String, JsonNode> last = table.change();
            table.tables.change("DeleteTable", "{'TableName': '" + NAME + "'}");
            table.setOutage(false);
            table.tables.delete(NAME);

            String backup =
                    table.client.once("ListBackups", "{'BackupType': 'SYSTEM'}").text("/BackupSummaries/0/BackupArn");
            assertThat(table.restore(backup)).isEqualTo(last);
            assertThat(table.restore(second)).isEqualTo(before);
        });
    }

    private static long window(ProtectedTable table, String end) {
        return table.recovery.window(NAME).path(end + "RestorableDateTime").asLong();
    }

    private static JsonNode state(ProtectedTable table) {
        return table.tables.state(NAME).get("continuousBackups");
    }
}
