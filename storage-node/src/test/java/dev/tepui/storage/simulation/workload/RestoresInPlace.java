package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;

/** Returns a table to a backup under its own name. Writes after the switch stay. */
final class RestoresInPlace implements Workload {
    private static final String TABLE = "in-place";

    private final Scenario scenario;

    RestoresInPlace(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        scenario.tables.create(TABLE);
        if (scenario.has(Feature.RECOVERY_POINTS)) {
            scenario.tables.enableRecovery(TABLE);
        }
    }

    @Override
    public void run() {
        Ledger ledger = new Ledger(scenario, TABLE);
        scenario.repeat(20_000, () -> {
            ledger.addSome();
            Set<String> backedUp = ledger.acknowledged();
            String backup = Backups.create(scenario, TABLE);
            ledger.addSome();
            String id = tableId();
            String request = "{\"tableId\": \"%s\", \"restoreFrom\": {\"backupArn\": \"%s\"}}".formatted(id, backup);
            // The operator repeats the request until it sees the new ID.
            scenario.world.await("the switch of " + TABLE, () -> {
                scenario.pool.change("PUT", "/v1/restores/" + TABLE, request);
                return !tableId().equals(id);
            });
            ledger.resetTo(backedUp);
            ledger.addSome();
            ledger.check();
            scenario.loop.reach(Situation.RESTORED_IN_PLACE);
        });
    }

    private String tableId() {
        return scenario.tables.describe(TABLE).expecting().text("/Table/TableId");
    }
}
