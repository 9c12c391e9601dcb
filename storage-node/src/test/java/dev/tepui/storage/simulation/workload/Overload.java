package dev.tepui.storage.simulation.workload;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Sends bursts of concurrent writes to another table. A rejected write changes nothing. */
final class Overload implements Workload {
    private static final String TABLE = "flooded";
    private static final int BURST = 200;

    private final Scenario scenario;

    Overload(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        scenario.tables.create(TABLE);
    }

    @Override
    public void run() {
        Ledger ledger = new Ledger(scenario, TABLE);
        scenario.repeat(
                90_000,
                () -> IntStream.range(0, BURST)
                        .mapToObj(each -> scenario.loop.main().spawn("flood", ledger::add))
                        .toList()
                        .forEach(CompletableFuture::join));
        ledger.check();
    }
}
