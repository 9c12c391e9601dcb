package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Map;

/** Backs up the shared table and restores the backup. It must have every write that was acknowledged before. */
final class Backups implements Workload {
    private final Scenario scenario;

    Backups(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the ARN of a complete backup. */
    static String create(Scenario scenario, String table) {
        String arn = scenario.world
                .await(
                        "a backup of " + table + " to begin",
                        () -> scenario.client
                                .persistently(
                                        "CreateBackup",
                                        "{'TableName': '%s', 'BackupName': '%s'}",
                                        table,
                                        scenario.newId("backup"))
                                .expecting(
                                        "TableInUseException",
                                        "BackupInUseException",
                                        "ContinuousBackupsUnavailableException"),
                        Response::isSuccess)
                .text("/BackupDetails/BackupArn");
        scenario.world.await(
                "the backup " + arn,
                () -> describe(scenario, arn)
                        .at("/BackupDetails/BackupStatus")
                        .asText()
                        .equals("AVAILABLE"));
        return arn;
    }

    private static JsonNode describe(Scenario scenario, String arn) {
        return scenario.client
                .persistently("DescribeBackup", "{'BackupArn': '%s'}", arn)
                .expecting()
                .body()
                .get("BackupDescription");
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            long begin = scenario.loop.nowMicros();
            String arn = create(scenario, Scenario.TABLE);
            long end = scenario.loop.nowMicros();
            String copy = scenario.newId("restored");
            scenario.tables.restore(arn, copy);
            if (!scenario.tables.awaitRestore(copy)) {
                return;
            }
            Map<String, JsonNode> items = scenario.tables.consume(copy);
            assertThat(describe(scenario, arn)
                            .at("/SourceTableDetails/ItemCount")
                            .asInt())
                    .as("the item count of " + arn)
                    .isEqualTo(items.size());
            ItemClient.KEYS.forEach(
                    key -> scenario.history.addRead(copy, begin, end, key, Scenario.version(items, key)));
            scenario.loop.reach(Situation.BACKUP_RESTORED);
        });
    }
}
