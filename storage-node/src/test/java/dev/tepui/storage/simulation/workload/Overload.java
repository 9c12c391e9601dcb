package dev.tepui.storage.simulation.workload;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Sends a burst of concurrent writes to another table. A rejected write changes nothing. */
final class Overload implements Workload {
    private static final String TABLE = "flooded";
    private static final int BURST = 200;

    private final Scenario scenario;
    private final Ledger ledger;

    Overload(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void prepare() {
        scenario.createTable(TABLE, Tables.definition(TABLE));
    }

    @Override
    public void run() {
        scenario.pauseRandomly();
        IntStream.range(0, BURST)
                .mapToObj(each -> scenario.loop.main().spawn("flood", ledger::add))
                .toList()
                .forEach(CompletableFuture::join);
        ledger.check();
    }
}
