package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;
import java.util.SortedMap;

/** Returns a table to a backup under its own name. Writes after the switch stay, and other regions follow. */
final class RestoresInPlace implements Workload {
    private static final String TABLE = "in-place";

    private final Scenario scenario;
    private final Ledger ledger;
    private final boolean isGlobal;

    RestoresInPlace(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
        isGlobal = scenario.has(Feature.REGIONS) && scenario.loop.chance(0.5);
    }

    @Override
    public void prepare() {
        scenario.createTable(new NewTable(TABLE));
    }

    @Override
    public void run() {
        if (isGlobal) {
            scenario.tables.addReplica(TABLE, scenario.world.pools().getLast());
        }
        scenario.repeat(() -> {
            ledger.addSome();
            Set<String> backedUp = ledger.acknowledged();
            String backup = scenario.recovery.backUp(TABLE);
            ledger.addSome();
            if (scenario.recovery.restoreInPlace(TABLE, "'backupArn': '" + backup + "'")) {
                ledger.resetTo(backedUp);
                scenario.loop.reach(Situation.RESTORED_IN_PLACE);
            }
            ledger.addSome();
            ledger.check();
        });
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        if (isGlobal) {
            scenario.tables.checkReplica(TABLE, scenario.world.pools().getLast());
        }
        ledger.check();
    }
}
