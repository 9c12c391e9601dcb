package dev.tepui.storage.simulation.workload;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Sends bursts of concurrent writes to another table, which exceed its limit or the capacity of congested members. A
 * rejected write changes nothing.
 */
final class Overload implements Workload {
    private static final String TABLE = "flooded";

    private static final int BURST = 100;

    /** The members learn of each other's consumption between the bursts. */
    private static final int BURSTS = 2;

    /** With such items, one burst uses up the burst capacity of five minutes. */
    private static final String CONTENT = "x".repeat(5_000);

    private final Scenario scenario;
    private final Ledger ledger;
    private final boolean isLimited;

    Overload(Scenario scenario) {
        this.scenario = scenario;
        ledger = new Ledger(scenario, TABLE);
        isLimited = scenario.loop.chance(0.5);
    }

    @Override
    public void prepare() {
        NewTable table = new NewTable(TABLE);
        scenario.createTable(isLimited ? table.with("'OnDemandThroughput': {'MaxWriteRequestUnits': 1}") : table);
    }

    @Override
    public void run() {
        scenario.pauseRandomly();
        for (int burst = 0; burst < BURSTS; burst++) {
            scenario.world.links().congest(isLimited ? 0 : 1);
            IntStream.range(0, BURST)
                    .mapToObj(each ->
                            scenario.loop.main().spawn("flood", () -> ledger.add(", 'x': {'S': '" + CONTENT + "'}")))
                    .toList()
                    .forEach(CompletableFuture::join);
            scenario.world.links().congest(0);
            scenario.loop.pause(2_000);
        }
        ledger.check();
    }
}
