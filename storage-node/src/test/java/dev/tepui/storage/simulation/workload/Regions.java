package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.history.Request;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** Writes a global table in two regions. They converge, and each item ends with one of its last writes. */
final class Regions implements Workload {
    private static final String TABLE = "global";
    private static final List<String> KEYS = List.of("k-0", "k-1", "k-2", "k-3", "k-4", "k-5");

    /** Writes that are further apart are ordered in the same way by the clocks of both regions. */
    private static final long CLOCK_ERROR_MICROS = 1_000_000;

    /** {@code writer} is null for a deletion. */
    private record Write(String key, String writer, long beginMicros, long endMicros) {}

    private final Scenario scenario;
    private final List<Write> writes = new ArrayList<>();

    Regions(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        scenario.tables.create(TABLE);
    }

    @Override
    public void run() {
        CompletableFuture<Void> here = scenario.loop.main().spawn("writer", () -> write(scenario.client));
        scenario.loop.pause(scenario.loop.random().nextInt(20_000));
        scenario.world.await("the replica", () -> {
            JsonNode replica = scenario.tables.describe(TABLE).body().at("/Table/Replicas/0");
            if (replica.isMissingNode()) {
                scenario.client.once(
                        "UpdateTable",
                        "{'TableName': '%s', 'ReplicaUpdates': [{'Create': {'RegionName': '%s'}}]}",
                        TABLE,
                        other().region());
            }
            return replica.path("ReplicaStatus").asText().equals("ACTIVE");
        });
        new Tables(scenario.world, other()).awaitActive(TABLE);
        write(other().client());
        here.join();
    }

    private SimulatedPool other() {
        return scenario.world.pools().getLast();
    }

    private void write(Client client) {
        scenario.repeat(1_500, () -> {
            String key = scenario.loop.pick(KEYS);
            String writer = scenario.loop.chance(0.8) ? scenario.newId("w") : null;
            long begin = scenario.loop.nowMicros();
            Response response = writer == null
                    ? client.call(
                            "DeleteItem",
                            "{'TableName': '%s', %s, 'ReturnValues': 'ALL_OLD'}",
                            TABLE,
                            ItemWrite.key(key))
                    : client.call(
                            "PutItem",
                            "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}}}",
                            TABLE,
                            key,
                            writer);
            // The deletion of an item that the region does not have changes nothing.
            boolean isCertain =
                    response.isSuccess() && (writer != null || response.body().has("Attributes"));
            if (response.isSuccess() || response.isUnknown()) {
                writes.add(new Write(key, writer, begin, isCertain ? scenario.loop.nowMicros() : Request.UNKNOWN));
            }
        });
    }

    @Override
    public void check(SortedMap<String, JsonNode> shared) {
        Tables there = new Tables(scenario.world, other());
        scenario.world.await(
                "the regions to converge", () -> scenario.tables.scan(TABLE).equals(there.scan(TABLE)));
        Map<String, JsonNode> items = there.scan(TABLE);
        for (String key : KEYS) {
            List<Write> ofKey =
                    writes.stream().filter(write -> write.key().equals(key)).toList();
            OptionalLong lastBegin = ofKey.stream()
                    .filter(write -> write.endMicros() != Request.UNKNOWN)
                    .mapToLong(Write::beginMicros)
                    .max();
            if (lastBegin.isPresent()) {
                assertThat(ofKey)
                        .filteredOn(write -> write.endMicros() >= lastBegin.getAsLong() - CLOCK_ERROR_MICROS)
                        .extracting(Write::writer)
                        .as("the last writes of " + key)
                        .contains(Scenario.version(items, key).writer());
            }
        }
        scenario.loop.reach(Situation.REGIONS_CONVERGED);
    }
}
