package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Map;

/** Backs up the shared table and restores the backup. It must have every write that was acknowledged before. */
final class Backups implements Workload {
    private final Scenario scenario;

    Backups(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            long begin = scenario.loop.nowMicros();
            String arn = scenario.recovery.backUp(Scenario.TABLE);
            long end = scenario.loop.nowMicros();
            String copy = scenario.newId("restored");
            if (!scenario.recovery.awaitRestore(copy, () -> scenario.recovery.restore(arn, copy))) {
                return;
            }
            Map<String, JsonNode> items = scenario.tables.consume(copy);
            assertThat(scenario.recovery
                            .describeBackup(arn)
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
