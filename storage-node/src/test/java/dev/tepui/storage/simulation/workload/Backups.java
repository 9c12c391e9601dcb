package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Backs up tables while they are written, and restores the backups. Each must have every write that was acknowledged
 * before its request, and none that began after the response.
 */
final class Backups implements Workload {
    private static final String LEDGER = "backed-up";

    private final Scenario scenario;
    private final Ledger ledger;
    private final List<Runnable> reads = new ArrayList<>();

    Backups(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, LEDGER);
    }

    @Override
    public void prepare() {
        scenario.createTable(new NewTable(LEDGER));
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            if (scenario.loop.chance(0.4)) {
                backUpLedger();
            } else {
                backUpSharedTable();
            }
        });
    }

    private void backUpLedger() {
        scenario.requireVersion(PoolVersion.NEWEST);
        ledger.addSome();
        Set<String> atRequest = ledger.acknowledged();
        String arn = scenario.recovery.beginBackup(LEDGER);
        ledger.addSome();
        scenario.recovery.awaitBackup(arn);
        String copy = scenario.newId("restored");
        if (scenario.recovery.awaitRestore(copy, () -> scenario.recovery.restore(arn, copy))) {
            ledger.checkCopy(copy, atRequest);
        }
    }

    private void backUpSharedTable() {
        long begin = scenario.loop.nowMicros();
        String arn = scenario.recovery.beginBackup(Scenario.TABLE);
        long responded = scenario.loop.nowMicros();
        scenario.recovery.awaitBackup(arn);
        // Before its upgrade, a pool backs up the state at the end of the copy.
        long end = scenario.has(Feature.UPGRADE) ? scenario.loop.nowMicros() : responded;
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
        ItemClient.KEYS.forEach(key ->
                reads.add(() -> scenario.history.addBackup(copy, begin, end, key, Scenario.version(items, key))));
        scenario.loop.reach(Situation.BACKUP_RESTORED);
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        reads.forEach(Runnable::run);
        reads.clear();
    }
}
