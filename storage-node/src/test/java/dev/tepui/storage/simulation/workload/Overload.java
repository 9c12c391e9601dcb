package dev.tepui.storage.simulation.workload;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Sends bursts of concurrent writes to another table, which exceeds its limit. A rejected write changes nothing. */
final class Overload implements Workload {
    private static final String TABLE = "flooded";

    private static final int BURST = 100;

    /** The members learn of each other's consumption between the bursts. */
    private static final int BURSTS = 2;

    /** With such items, one burst uses up the burst capacity of five minutes. */
    private static final String CONTENT = "x".repeat(5_000);

    private final Scenario scenario;
    private final Ledger ledger;

    Overload(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
    }

    @Override
    public void prepare() {
        scenario.createTable(TABLE, Tables.definition(TABLE) + ", 'OnDemandThroughput': {'MaxWriteRequestUnits': 1}");
    }

    @Override
    public void run() {
        scenario.pauseRandomly();
        for (int burst = 0; burst < BURSTS; burst++) {
            IntStream.range(0, BURST)
                    .mapToObj(each ->
                            scenario.loop.main().spawn("flood", () -> ledger.add(", 'x': {'S': '" + CONTENT + "'}")))
                    .toList()
                    .forEach(CompletableFuture::join);
            scenario.loop.pause(2_000);
        }
        ledger.check();
    }
}
