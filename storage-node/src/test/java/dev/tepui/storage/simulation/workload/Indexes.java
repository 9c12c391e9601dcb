package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.SortedMap;

/** Adds a global secondary index to the shared table, and sometimes deletes and adds it again. */
final class Indexes implements Workload {
    private final Scenario scenario;

    Indexes(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void run() {
        scenario.repeat(30_000, () -> {
            if (!hasIndex()) {
                create();
            } else if (scenario.loop.chance(0.3)) {
                update("'GlobalSecondaryIndexUpdates': [{'Delete': {'IndexName': 'by-g'}}]", false);
                create();
            }
        });
    }

    private boolean hasIndex() {
        return !scenario.tables
                .describe(Scenario.TABLE)
                .body()
                .at("/Table/GlobalSecondaryIndexes")
                .isEmpty();
    }

    private void create() {
        update("""
                'AttributeDefinitions': [{'AttributeName': 'g', 'AttributeType': 'S'}], \
                'GlobalSecondaryIndexUpdates': [{'Create': {'IndexName': 'by-g', \
                'KeySchema': [{'AttributeName': 'g', 'KeyType': 'HASH'}], \
                'Projection': {'ProjectionType': 'ALL'}}}]""", true);
        scenario.tables.awaitIndex(Scenario.TABLE);
        scenario.loop.reach(Situation.INDEX_BACKFILLED);
    }

    private void update(String members, boolean addsIndex) {
        scenario.world.await("the index to be changed", () -> {
            scenario.client.persistently("UpdateTable", "{'TableName': '%s', %s}", Scenario.TABLE, members);
            return hasIndex() == addsIndex;
        });
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        scenario.tables.checkIndex(Scenario.TABLE, items);
    }
}
