package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import java.util.SortedMap;

/** Reads the stream of the shared table while it is written, and replays it. */
final class StreamReplay implements Workload {
    static final String SPECIFICATION =
            "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_AND_OLD_IMAGES'}";

    private final Scenario scenario;
    private StreamReader reader;

    StreamReplay(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        String enabling = "{'TableName': '%s', %s}".formatted(Scenario.TABLE, SPECIFICATION);
        scenario.changeDefinition(() -> {
            Response enabled = scenario.world.await(
                    "the table to accept a change",
                    () -> scenario.client.once("UpdateTable", enabling),
                    Response::isSuccess);
            reader = new StreamReader(
                    scenario.world, scenario.client, enabled.text("/TableDescription/LatestStreamArn"));
        });
        scenario.world.await(
                "the stream",
                () -> reader.describe().path("StreamStatus").asText().equals("ENABLED"));
    }

    @Override
    public void run() {
        // A reader that comes late needs all records to be retained.
        if (scenario.loop.chance(0.5)) {
            scenario.repeat(() -> reader.readShards(1));
        }
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        ChangeReplay replay = new ChangeReplay("the stream");
        reader.readToEnd().forEach(replay::apply);
        replay.checkEquals(items);
    }
}
