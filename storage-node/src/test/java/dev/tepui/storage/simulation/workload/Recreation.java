package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;

/** Creates and deletes a table of the same name again and again. It never has the items of a predecessor. */
final class Recreation implements Workload {
    private static final String TABLE = "recreated";

    private final Scenario scenario;

    Recreation(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        Ledger ledger = new Ledger(scenario, TABLE);
        scenario.repeat(10_000, () -> {
            scenario.tables.create(TABLE);
            if (scenario.has(Feature.RECOVERY_POINTS)) {
                scenario.tables.enableRecovery(TABLE);
            }
            ledger.addSome();
            ledger.check();
            scenario.tables.delete(TABLE);
            ledger.resetTo(Set.of());
            scenario.loop.reach(Situation.TABLE_RECREATED);
        });
    }
}
