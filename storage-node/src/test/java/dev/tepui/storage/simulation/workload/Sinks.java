package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Sends the changes of the shared table to an HTTP sink, and replays the first delivery of each. */
final class Sinks implements Workload {
    private final Scenario scenario;

    Sinks(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        JsonNode table = state();
        int batchSize = scenario.loop.pick(List.of(1, 10, 100));
        String declaration = """
                {"resource": "table", "takes": %s, "definition": %s, \
                "streamSinks": [{"name": "sink", "url": "http://receiver/", "batchSize": %d}]}\
                """.formatted(table.get("id"), table.get("definition"), batchSize);
        scenario.pool.change("PUT", "/v1/tables/" + Scenario.TABLE, declaration).expecting();
        scenario.world.await(
                "the sink", () -> state().at("/streamSinks/0/status").asText().equals("ACTIVE"));
    }

    private JsonNode state() {
        return scenario.pool.read("/v1/tables/" + Scenario.TABLE).expecting().body();
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        scenario.world.await(
                "the sink to report no backlog",
                () -> state().at("/streamSinks/0/oldestSeconds").asInt(-1) == 0);
        ChangeReplay replay = new ChangeReplay("the sink");
        Set<String> ids = new HashSet<>();
        for (JsonNode event : scenario.world.receiver().events()) {
            if (ids.add(event.get("id").asText())) {
                replay.apply(event.get("data"));
            } else {
                scenario.loop.reach(Situation.SINK_EVENT_REPEATED);
            }
        }
        replay.checkEquals(items);
    }
}
