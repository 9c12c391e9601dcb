package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds global secondary indexes and vector indexes to the shared table, and deletes some of them again. */
final class Indexes implements Workload {
    private static final int INDEXES_MAX = 3;

    private final Scenario scenario;

    /** The kind of each index by its name, as it begins the name of the request's member. */
    private final SortedMap<String, String> kinds = new TreeMap<>();

    Indexes(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        for (int left = scenario.loop.random().nextInt(INDEXES_MAX); left > 0; left--) {
            create();
        }
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            if (kinds.size() > scenario.loop.random().nextInt(INDEXES_MAX + 1)) {
                delete(scenario.loop.pick(List.copyOf(kinds.keySet())));
            }
            if (kinds.size() < INDEXES_MAX) {
                create();
            }
        });
    }

    private void create() {
        String name = scenario.newId("index-");
        if (scenario.loop.chance(0.2)) {
            kinds.put(name, "Vector");
            String index = "{'IndexName': '%s', 'VectorAttribute': {'AttributeName': 'e'}, 'Dimensions': 2, "
                    + "'DistanceFunction': 'EUCLIDEAN', 'Projection': {'ProjectionType': 'KEYS_ONLY'}}";
            update(name, "'VectorIndexUpdates': [{'Create': " + index.formatted(name) + "}]", true);
        } else {
            kinds.put(name, "GlobalSecondary");
            String key = scenario.loop.pick(List.of("g", "v"));
            String index = NewTable.index(name, key, scenario.loop.pick(List.of("ALL", "KEYS_ONLY")));
            update(
                    name,
                    "'AttributeDefinitions': [%s], 'GlobalSecondaryIndexUpdates': [{'Create': %s}]"
                            .formatted(NewTable.attribute(key), index),
                    true);
        }
        scenario.world.await("the backfill of " + name, () -> status(name).equals("ACTIVE"));
        scenario.loop.reach(Situation.INDEX_BACKFILLED);
    }

    private void delete(String name) {
        update(name, "'%sIndexUpdates': [{'Delete': {'IndexName': '%s'}}]".formatted(kinds.remove(name), name), false);
    }

    private void update(String name, String members, boolean addsIndex) {
        scenario.changeDefinition(() -> scenario.world.await("the change of " + name, () -> {
            scenario.client.persistently("UpdateTable", "{'TableName': '%s', %s}", Scenario.TABLE, members);
            return status(name).isEmpty() != addsIndex;
        }));
    }

    /** Is empty if the table does not have the index. */
    private String status(String name) {
        return scenario.tables.describe(Scenario.TABLE).body().findParents("IndexName").stream()
                .filter(index -> index.get("IndexName").asText().equals(name))
                .map(index -> index.path("IndexStatus").asText())
                .findFirst()
                .orElse("");
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        scenario.tables.checkIndexes(Scenario.TABLE);
        if (kinds.containsValue("Vector")) {
            scenario.loop.reach(Situation.VECTORS_SEARCHED);
        }
    }
}
