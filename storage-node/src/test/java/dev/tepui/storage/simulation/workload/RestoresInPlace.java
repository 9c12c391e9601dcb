package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;

/** Returns a table to a backup under its own name. Writes after the switch stay. */
final class RestoresInPlace implements Workload {
    private static final String TABLE = "in-place";

    private final Scenario scenario;
    private final Ledger ledger;

    RestoresInPlace(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void prepare() {
        scenario.createTable(TABLE, Tables.definition(TABLE));
    }

    @Override
    public void run() {
        scenario.requireVersion(PoolVersion.DISASTER_RECOVERY);
        scenario.repeat(() -> {
            ledger.addSome();
            Set<String> backedUp = ledger.acknowledged();
            String backup = Backups.create(scenario, TABLE);
            ledger.addSome();
            if (restore(backup)) {
                ledger.resetTo(backedUp);
                scenario.loop.reach(Situation.RESTORED_IN_PLACE);
            }
            ledger.addSome();
            ledger.check();
        });
    }

    /** Repeats the request until the ID changes, as the operator does. Returns false if the restore has failed. */
    private boolean restore(String backup) {
        String id = tableId();
        String path = "/v1/restores/" + TABLE;
        String request = "{\"tableId\": \"%s\", \"restoreFrom\": {\"backupArn\": \"%s\"}}".formatted(id, backup);
        scenario.world.await(
                "the switch of " + TABLE,
                () -> scenario.pool
                                        .change("PUT", path, request)
                                        .text("/message")
                                        .contains("Members crashed twice")
                                && scenario.world.hasCrashedRepeatedly()
                        || !tableId().equals(id));
        return !tableId().equals(id);
    }

    /** DescribeTable would be eventually consistent. */
    private String tableId() {
        return scenario.tables.state(TABLE).get("id").asText();
    }
}
