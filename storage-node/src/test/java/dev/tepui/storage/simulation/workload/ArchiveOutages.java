package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Ballast;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Set;

/**
 * Lets the archive backlog of a table exceed its limit. The recovery points before and after the gap must be intact.
 */
final class ArchiveOutages implements Workload {
    private static final String TABLE = "interrupted";

    /** The limit is checked every five seconds. */
    private static final int OUTAGE_MAX_MILLIS = 15_000;

    private final Scenario scenario;
    private final Ledger ledger;

    ArchiveOutages(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void prepare() {
        scenario.createTable(new NewTable(TABLE));
        scenario.recovery.enable(TABLE);
        // Other workloads do not expect their exports to fail.
        scenario.recoverable.remove(TABLE);
        scenario.recovery.awaitRecoveryPoint(TABLE);
    }

    @Override
    public void run() {
        scenario.requireVersion(PoolVersion.NEWEST);
        long before = scenario.recovery.awaitRecoveryPoint(TABLE, 0);
        Set<String> acknowledgedBefore = ledger.acknowledged();
        scenario.repeat(this::interrupt);
        long after = scenario.recovery.awaitRecoveryPoint(TABLE);
        restore(before, acknowledgedBefore);
        restore(after, ledger.acknowledged());
        JsonNode gaps = scenario.tables.state(TABLE).at("/continuousBackups/gaps");
        if (!gaps.isEmpty()) {
            scenario.recovery.rejectedRestore(TABLE, gaps.get(0).get("from").asLong());
            scenario.loop.reach(Situation.RESTORED_BEFORE_GAP);
        }
    }

    private void interrupt() {
        ledger.addSome();
        Runnable end = scenario.world
                .buckets()
                .rejectArchivesOf(scenario.tables.state(TABLE).get("id").asText());
        ledger.add(", 'x': {'S': '" + Ballast.TEXT + "'}");
        scenario.loop.pause(scenario.loop.random().nextInt(OUTAGE_MAX_MILLIS));
        ledger.addSome();
        end.run();
    }

    private void restore(long second, Set<String> expected) {
        String copy = scenario.newId("recovered");
        if (scenario.recovery.awaitRestore(copy, () -> scenario.recovery.restore(TABLE, second, copy))) {
            ledger.checkCopy(copy, expected);
        }
    }
}
