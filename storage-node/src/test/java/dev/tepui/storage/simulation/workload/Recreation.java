package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;

/** Creates and deletes a table of the same name again and again. It never has the items of a predecessor. */
final class Recreation implements Workload {
    private static final String TABLE = "recreated";

    private final Scenario scenario;
    private final Ledger ledger;

    Recreation(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            scenario.createTable(new NewTable(TABLE));
            ledger.addSome();
            ledger.check();
            scenario.tables.delete(TABLE);
            ledger.resetTo(Set.of());
            scenario.loop.reach(Situation.TABLE_RECREATED);
        });
    }
}
