package dev.tepui.storage.simulation.workload;

/** Puts large items into the shared table, so that backfills, copies and batches take several pages. */
final class LargeItems implements Workload {
    private static final int ITEMS = 10;
    private static final String CONTENT = "x".repeat(120_000);

    private final Scenario scenario;

    LargeItems(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        for (int item = 0; item < ITEMS; item++) {
            scenario.client.call(
                    "PutItem",
                    "{'TableName': '%s', 'Item': {'pk': {'S': 'large-%d'}, 'v': {'S': '%s'}, 'x': {'S': '%s'}}}",
                    Scenario.TABLE,
                    item,
                    scenario.newId("w"),
                    CONTENT);
        }
    }
}
